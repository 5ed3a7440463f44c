// S6: accounts with a limit never go below zero. For STOCK, tickets that are held count as gone.
// SUSPENSE, POOL and HOUSE never pay out more than they received.
//
// Oracle: the rows that each entry concerns, the same accounts of the reference, and all rows at
// the end.
#include "properties/lottery/evidence/property.h"

namespace properties {

class NoOverdraft final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void check(simnet::Time at, std::string_view where, std::string_view id, const Account& account);
};

void NoOverdraft::check(simnet::Time at, std::string_view where, std::string_view id,
                        const Account& account) {
  const std::string_view kind = account::kind(id);
  std::int64_t left = 0;
  if (kind == "STOCK" || kind == "WALLET") {
    left = account.free();
  } else if (kind == "SUSPENSE" || kind == "POOL" || kind == "RESERVE" || kind == "SERIES" ||
             kind == account::kHouse) {
    left = account.balance();
  } else {
    return;
  }
  expect(left >= 0, at, "{} in {} is overdrawn by {}: debits {} + {} pending, credits {}", id,
         where, -left, account.debits_posted, account.debits_pending, account.credits_posted);
}

void NoOverdraft::on_event(simnet::Time at, const env::EventRef&, const Evidence& evidence) {
  for (const AccountRow& row : evidence.accounts) {
    check(at, "the books", row.id, row.account);
    check(at, "the reference", row.id, evidence.reference.state().books().account(row.id));
  }
}

void NoOverdraft::at_end(const FinalState& final, const Reference&) {
  for (const AccountRow& row : read_accounts(*final.furthest().books)) {
    check(final.at, "the final books", row.id, row.account);
  }
}

template Checker make_property<NoOverdraft>(const SharedEvidence&);

}  // namespace properties
