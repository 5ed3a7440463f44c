// S3: at every moment the bank has captured at most the price of what a user wanted. Charges are
// added up per user intent, not per purchase, because one intent may wrongly become two purchases.
// Refunds are not subtracted: a second charge is a violation even when it is refunded.
//
// The truth about charges is the bank's own journal. An intent is known by the key of its Hold; a
// charge names the purchase, whose id tells where in the log that Hold is.
//
// Oracle: the bank's journal at every capture. A charge names its purchase, whose id
// (p<index>.<position>) is the place of the Hold in the log. The key of the Hold leads to the
// intent that the client announced. The price is that of the purchase, whatever the draw costs now.
// The charges of all purchases of one intent are added up, including purchases that the rules
// refuse. Blind: a key that no client announced, because a server between client and ledger made it
// up, counts as an intent of its own; a charge that names the wrong purchase counts as a charge of
// that purchase.
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/money.h"

namespace properties {

class DoubleCharge final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  std::map<IntentId, std::set<std::string>> purchases_;  // those that were charged
};

void DoubleCharge::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  const auto* moved = event.as<lottery::BankMoved>();
  if (moved == nullptr || moved->kind != "charge" ||
      evidence.reference.lost().contains(moved->reference)) {
    return;
  }
  const Reference& reference = evidence.reference;
  const lottery::Hold* const hold = reference.hold_of(moved->reference);
  if (hold == nullptr) {
    expect(false, at, [&] {
      return "the bank captured " + lottery::money(moved->amount) + " under " + moved->key +
             " for " + moved->reference + ", which no hold of the log began";
    });
    return;
  }
  const IntentId id = reference.intent_of({hold->user, hold->key});
  std::set<std::string>& purchases = purchases_[id];
  purchases.insert(moved->reference);
  BankTotal total;
  std::optional<std::int64_t> price_per_ticket;
  for (const std::string& purchase : purchases) {
    if (const Purchase* const known = reference.state().purchase(purchase)) {
      price_per_ticket = std::max(price_per_ticket.value_or(0), known->price / known->count);
    }
    const BankTotal part = reference.bank_of(purchase);
    total.charges += part.charges;
    total.captured += part.captured;
  }
  const Intent* const intent = reference.intent(id);
  const std::int64_t count = intent != nullptr ? intent->count : hold->count;
  // Whether the rules refused the purchase is S4's business; here it costs what the draw costs.
  const Draw* const draw = reference.state().draw(hold->draw);
  const std::int64_t price = count * price_per_ticket.value_or(draw != nullptr ? draw->price : 0);
  expect(total.captured <= price, at, [&] {
    return fmt::format(
        "{} paid {} for {} {} ({} charges for {}, the last one under {})", id.first,
        lottery::money(total.captured),
        count == 1 ? "a ticket that costs" : std::to_string(count) + " tickets that cost",
        lottery::money(price), total.charges, fmt::join(purchases, ", "), moved->key);
  });
}

template Checker make_property<DoubleCharge>(const SharedEvidence&);

}  // namespace properties
