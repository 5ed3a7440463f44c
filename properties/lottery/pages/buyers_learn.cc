// L10: whoever's purchase is CONFIRMED learns it, also after his browser restarted. Whoever asked
// for a payout learns whether it was paid or returned.
//
// Oracle: the replies that each user's browser received, and the purchases and payouts of the
// reference. Blind: whether the browser shows what it received.
#include <map>
#include <set>
#include <string>

#include "properties/lottery/evidence/property.h"
#include "properties/lottery/pages/text.h"
#include "system/lottery/protocol/events.h"
#include "system/rpc/codec.h"

namespace properties {

class BuyersLearn final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void told(const std::string& body);

  std::set<std::string> known_;  // purchases whose owner was told that they are CONFIRMED
  std::set<UserKey> withdrawals_;  // that got a definite reply
  struct Payouts {
    std::set<std::string> announced;  // as on their way, since the browser started
    std::set<std::string> ended;      // as a history lists them
  };
  std::map<std::string, Payouts> of_players_;
  std::set<std::string> visitors_;  // who do not wait for an outcome
};

void BuyersLearn::told(const std::string& body) {
  if (!body.starts_with("{\"purchase\":") ||
      body.find("\"state\":\"CONFIRMED\"") == std::string::npos) {
    return;
  }
  // A body that is no view is S7's and S8's business.
  if (const auto view = rpc::try_decode<lottery::PurchaseView>(body)) {
    known_.insert(view->purchase);
  }
}

void BuyersLearn::on_event(simnet::Time, const env::EventRef& event, const Evidence&) {
  if (const auto* replied = event.as<lottery::ClientReplied>()) {
    told(replied->body);
    if (replied->operation == "withdraw" && replied->status != 202) {
      withdrawals_.emplace(replied->user, replied->key);
    }
  } else if (const auto* saw = event.as<lottery::ClientSaw>()) {
    told(saw->body);
  } else if (const auto* read = event.as<lottery::PlayerRead>()) {
    for (const std::string& line : page_text::lines_that_begin(read->text, "Bought ")) {
      known_.insert(page_text::between(line, "[/purchases/", "]"));
    }
    Payouts& payouts = of_players_[read->user];
    if (page_text::has(read->text, " is on its way.")) {
      payouts.announced.insert(page_text::between(read->text, "The payout ", " of "));
    }
    for (const std::string& line : page_text::lines_that_begin(read->text, "Payout ")) {
      if (!page_text::has(line, " is under way")) {
        payouts.ended.insert(page_text::between(line, "Payout ", " of "));
      }
    }
  } else if (const auto* came = event.as<lottery::VisitorCame>()) {
    visitors_.insert(came->user);
  } else if (const auto* started = event.as<lottery::ClientStarted>()) {
    of_players_.erase(started->user);
  }
}

void BuyersLearn::at_end(const FinalState& final, const Reference& reference) {
  if (!final.healed) {
    return;
  }
  for (const auto& [id, purchase] : reference.state().purchases()) {
    if (purchase.state == PurchaseState::confirmed && !visitors_.contains(purchase.user)) {
      expect(known_.contains(purchase.text), final.at,
             "user {} paid for purchase {} and was never told that it is confirmed", purchase.user,
             purchase.text);
    }
  }
  for (const auto& [user, payouts] : of_players_) {
    for (const std::string& payout : payouts.announced) {
      expect(payouts.ended.contains(payout), final.at,
             "the account of {} never shows what came of payout {}", user, payout);
    }
  }
  for (const auto& [id, payout] : reference.state().payouts()) {
    if (payout.state != "PAYING" && !of_players_.contains(payout.user)) {
      expect(withdrawals_.contains({payout.user, payout.pay_key}), final.at,
             "user {} was never told that payout {} is {}", payout.user, payout.text, payout.state);
    }
  }
}

template Checker make_property<BuyersLearn>(const SharedEvidence&);

}  // namespace properties
