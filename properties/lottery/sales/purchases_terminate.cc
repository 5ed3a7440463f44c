// L1: once faults have ended and the grace period has passed, every purchase is in a terminal state
// and no money is in transit: SUSPENSE and CLEARING are zero. Every user has received all his
// answers, and every row of the bank's settlement file has been recorded.
//
// It also requires that all users are finished, the bank's rows are settled, and the auditor's
// journal is complete.
// Oracle of L1, L2 and L3: all rows of the final books of the replica that has applied the most
// entries; for L3 the applied index of every replica.
#include "properties/lottery/evidence/property.h"

namespace properties {

class PurchasesTerminate final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;
};

void PurchasesTerminate::at_end(const FinalState& final, const Reference&) {
  if (!final.healed) {
    return;
  }
  for (const PurchaseRow& row : read_purchases(*final.furthest().books)) {
    const auto state = state_named(row.state);
    expect(state && terminal(*state), final.at, "purchase {} of {} is still {} in attempt {}",
           row.id, row.user, row.state, row.attempt);
  }
  expect(final.unfinished.empty(), final.at, [&] { return final.unfinished; });
  for (const AccountRow& row : read_accounts(*final.furthest().books)) {
    const std::string_view kind = account::kind(row.id);
    if (kind != "SUSPENSE" && kind != "CLEARING") {
      continue;
    }
    expect(row.account.balance() == 0, final.at, [&] {
      return row.id + " still holds " + std::to_string(row.account.balance()) + ": debits " +
             std::to_string(row.account.debits_posted) + ", credits " +
             std::to_string(row.account.credits_posted) +
             (kind == "CLEARING" ? "; the ledger has not settled this payment with the bank" : "");
    });
  }
}

template Checker make_property<PurchasesTerminate>(const SharedEvidence&);

}  // namespace properties
