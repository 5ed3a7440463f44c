// S31: the bank never pays out more than a user asked for. Payouts are added up per wish of the
// user, as S3 does with charges.
//
// S3 for payouts: the bank's journal against what the user announced; at the end, against the
// payouts of the ledger.
#include <map>
#include <string>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/money.h"
#include "system/store/database.h"

namespace properties {

class PayoutOnce final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  std::map<UserKey, std::map<std::string, std::int64_t>> paid_;  // by wish, then by payout
};

void PayoutOnce::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  const auto* moved = event.as<lottery::BankMoved>();
  if (moved == nullptr || moved->kind != "payout" ||
      evidence.reference.lost().contains(moved->reference)) {
    return;
  }
  const Reference& reference = evidence.reference;
  const lottery::Withdraw* const wish = reference.withdrawal_of(moved->reference);
  expect(wish != nullptr, at, [&] {
    return "the bank paid out " + lottery::money(moved->amount) + " for " + moved->reference +
           ", which nobody asked for";
  });
  if (wish == nullptr) {
    return;
  }
  std::map<std::string, std::int64_t>& payouts = paid_[{wish->user, wish->key}];
  payouts[moved->reference] = reference.paid_out().find(moved->reference)->second;
  std::int64_t paid = 0;
  for (const auto& [payout, amount] : payouts) {
    paid += amount;
  }
  const std::int64_t asked = reference.amount_asked(*wish);
  expect(paid <= asked, at, [&] {
    return "user " + wish->user + " asked for " + lottery::money(asked) + " with key " + wish->key +
           ", and the bank paid out " + lottery::money(paid) + " (last key " + moved->key + ")";
  });
}

// What the bank paid is what the ledger took off the balances. A payout may be under way only in a
// universe that has not come to rest, which L1 reports.
void PayoutOnce::at_end(const FinalState& final, const Reference& reference) {
  if (!final.healed) {
    return;
  }
  store::Query query = final.furthest().books->query("SELECT id, amount, state, user FROM payouts");
  while (query.step()) {
    const auto moved = reference.paid_out().find(query.text(0));
    const std::int64_t paid = moved == reference.paid_out().end() ? 0 : moved->second;
    const std::int64_t due = query.text(2) == "PAID" ? query.integer(1) : 0;
    const bool agrees = query.text(2) == "PAYING"
                            ? !final.unfinished.empty() && paid <= query.integer(1)
                            : paid == due;
    expect(agrees, final.at, [&] {
      return "payout " + query.text(0) + " of " + query.text(3) + " is " + query.text(2) +
             " with " + std::to_string(query.integer(1)) + ", and the bank paid " +
             lottery::money(paid);
    });
  }
}

template Checker make_property<PayoutOnce>(const SharedEvidence&);

}  // namespace properties
