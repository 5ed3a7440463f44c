// S4: a finished purchase either was paid exactly once and has its tickets, or was not paid (or was
// refunded in full) and has none. That is: CONFIRMED <=> the bank holds its price <=> it has
// exactly `count` tickets. With a payment provider, a dispute that the customer has won may stand
// for the refund, and staff may refund a purchase that keeps its tickets. If all servers have a
// provider, a charge at the built-in bank pays for nothing.
//
// Oracle: purchase rows against the bank's journal after each entry that concerns them; tickets at
// the end. Blind: money that arrives after a purchase ended is seen at the end only.
#include <map>
#include <set>

#include "properties/lottery/evidence/property.h"
#include "system/lottery/protocol/money.h"

namespace properties {

class SettlementOfPurchases final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void check_money(simnet::Time at, const PurchaseRow& row, const Reference& reference);
};

namespace {

std::string about(const PurchaseRow& row) { return "purchase " + row.id + " is " + row.state; }

}  // namespace

void SettlementOfPurchases::check_money(simnet::Time at, const PurchaseRow& row,
                                        const Reference& reference) {
  const auto state = state_named(row.state);
  if (!state || !terminal(*state)) {
    return;
  }
  const Purchase* const known = reference.state().purchase(row.id);
  const bool is_by_card = known == nullptr || known->paid_from.empty();
  const std::int64_t due = *state == PurchaseState::confirmed && is_by_card ? row.price : 0;
  const BankTotal bank = reference.bank_of(row.id);
  const auto& payments = reference.state().payments();
  if (!reference.sees_provider() &&
      payments.contains("charge-" + row.id + "-" + std::to_string(row.attempt))) {
    return;
  }
  bool is_right = bank.net() == due;
  const auto refund = payments.find("refund-" + row.id);
  if (refund != payments.end()) {
    // A refund that has failed afterwards is owed in another way, which S32 judges.
    const std::string& outcome = refund->second.state;
    const std::int64_t kept = bank.net() + bank.unrefunded;
    is_right = bank.captured == row.price && kept >= 0 &&
               (!refund->second.is_over() ||
                (outcome == "DISPUTED" ? kept == bank.disputed : bank.refunded >= row.price));
  }
  expect(is_right, at, [&] {
    return about(row) + ", priced " + lottery::money(row.price) + ", but the bank holds " +
           lottery::money(bank.net()) + ": captured " + lottery::money(bank.captured) + " in " +
           std::to_string(bank.charges) + " charges, refunded " + std::to_string(bank.refunded) +
           (is_by_card ? "" : "; it was paid from " + known->paid_from) +
           (refund != payments.end() ? "; the ledger's refund is " + refund->second.state : "");
  });
}

void SettlementOfPurchases::on_event(simnet::Time at, const env::EventRef& event,
                                     const Evidence& evidence) {
  if (const auto* moved = event.as<lottery::BankMoved>();
      moved != nullptr && moved->movement.empty() && evidence.outside != nullptr &&
      evidence.outside->setup().begins_with_provider) {
    expect(evidence.reference.lost().contains(moved->reference), at,
           "the {} for {} has gone to the built-in bank, and not to the provider", moved->kind,
           moved->reference);
  }
  for (const PurchaseRow& row : evidence.purchases) {
    check_money(at, row, evidence.reference);
  }
}

void SettlementOfPurchases::at_end(const FinalState& final, const Reference& reference) {
  std::map<std::string, std::int64_t> tickets;
  for (const TicketRow& ticket : read_tickets(*final.furthest().books)) {
    tickets[ticket.purchase] += 1;
  }
  std::set<std::string, std::less<>> known;
  for (const PurchaseRow& row : read_purchases(*final.furthest().books)) {
    check_money(final.at, row, reference);
    const auto state = state_named(row.state);
    const std::int64_t due = state == PurchaseState::confirmed ? row.count : 0;
    const std::int64_t issued = tickets[row.id];
    expect(issued == due, final.at, [&] {
      return about(row) + " with " + std::to_string(issued) + " tickets instead of " +
             std::to_string(due);
    });
    known.insert(row.id);
  }
  for (const auto& [purchase, bank] : reference.bank()) {
    expect(bank.net() == 0 || known.contains(purchase), final.at, [&] {
      return "the bank holds " + lottery::money(bank.net()) + " for " + purchase +
             ", a purchase that the books do not have";
    });
  }
}

template Checker make_property<SettlementOfPurchases>(const SharedEvidence&);

}  // namespace properties
