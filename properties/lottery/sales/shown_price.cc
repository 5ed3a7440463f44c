// S29: a buyer never pays a price other than the one that he was shown. A hold that names the
// version of the draw that the buyer saw gets the price of that version, or is refused.
//
// Oracle: the draws as the user's browser received them, and the replies to his holds. Blind:
// buyers whose read of the draw failed. S3 checks what the bank captures.
#include <cstdint>
#include <map>
#include <string>
#include <tuple>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/money.h"
#include "system/rpc/codec.h"

namespace properties {

class ShownPrice final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  void judge(simnet::Time at, const env::EventRef& event);

  using Seen = std::tuple<std::string, std::string, std::int64_t>;  // user, draw, version
  std::map<UserKey, std::int64_t> agreed_;  // versions, by the key of the hold
  std::map<Seen, std::int64_t> prices_;     // per ticket
};

namespace {

// The view of a draw's result begins with the draw as well, but has no sku.
bool is_draw(std::string_view body) {
  return body.starts_with("{\"draw\":") && body.find("\"sku\":") != std::string_view::npos;
}

}  // namespace

void ShownPrice::on_event(simnet::Time at, const env::EventRef& event, const Evidence&) {
  try {
    judge(at, event);
  } catch (const rpc::CodecError&) {
    // A body that is no view is S7's and S8's business.
  }
}

void ShownPrice::judge(simnet::Time at, const env::EventRef& event) {
  if (const auto* saw = event.as<lottery::ClientSaw>()) {
    if (saw->status == 200 && is_draw(saw->body)) {
      const auto draw = rpc::decode<lottery::DrawView>(saw->body);
      prices_[{saw->user, draw.draw, draw.version}] = draw.price;
    }
    return;
  }
  if (const auto* intent = event.as<lottery::UserIntent>()) {
    agreed_.insert_or_assign({intent->user, intent->key}, intent->seen_version);
    return;
  }
  const auto* replied = event.as<lottery::ClientReplied>();
  if (replied == nullptr || replied->operation != "hold" || replied->status != 201) {
    return;
  }
  const auto sold = rpc::decode<lottery::PurchaseView>(replied->body);
  const auto agreed = agreed_.find({replied->user, replied->key});
  const auto shown = agreed == agreed_.end()
                         ? prices_.end()
                         : prices_.find({replied->user, sold.draw, agreed->second});
  if (shown != prices_.end()) {
    expect(sold.price == sold.count * shown->second, at, [&] {
      return "user " + replied->user + " was shown a price of " + lottery::money(shown->second) +
             " and holds " + std::to_string(sold.count) + " tickets for " +
             lottery::money(sold.price) + " (purchase " + sold.purchase + ")";
    });
  }
}

template Checker make_property<ShownPrice>(const SharedEvidence&);

}  // namespace properties
