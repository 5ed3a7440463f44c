// S1: at every index and for every sku, tickets sold plus tickets held never exceed tickets minted.
// The property checks the rows of the books and also the reference, so it detects a wrong ledger
// even when the ledger's own rows are consistent.
//
// Oracle: the rows of SOLD and MINT after each entry that concerns them, the same accounts of the
// reference, and all rows at the end. Blind: tickets that are issued without the accounts (S4 and
// S5 count tickets).
#include <map>
#include <string>

#include "properties/evidence/property.h"

namespace properties {

class Oversell final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void check(simnet::Time at, std::string_view where, std::string_view sold_id, const Account& sold,
             const Account& minted);

  std::map<std::string, Account, std::less<>> minted_;  // MINT rows: a draw mints once
};

namespace {

std::string minted_id(std::string_view sold_id) {
  return "MINT" + std::string(sold_id.substr(sold_id.find('[')));
}

}  // namespace

void Oversell::check(simnet::Time at, std::string_view where, std::string_view sold_id,
                     const Account& sold, const Account& minted) {
  expect(sold.credits_posted + sold.credits_pending <= minted.debits_posted, at,
         "{} in {}: {} sold and {} held, but only {} minted", sold_id, where, sold.credits_posted,
         sold.credits_pending, minted.debits_posted);
}

void Oversell::on_event(simnet::Time at, const env::EventRef&, const Evidence& evidence) {
  if (evidence.reference.rewound()) {
    minted_.clear();
  }
  for (const AccountRow& row : evidence.accounts) {
    if (account::kind(row.id) == "MINT") {
      minted_.insert_or_assign(row.id, row.account);
    }
    if (account::kind(row.id) != "SOLD") {
      continue;
    }
    const std::string minted = minted_id(row.id);
    const auto [known, fresh] = minted_.try_emplace(minted);
    if (fresh) {
      known->second = read_account(*evidence.books, minted);
    }
    check(at, "the books", row.id, row.account, known->second);
    const ReferenceBooks& reference = evidence.reference.state().books();
    check(at, "the reference", row.id, reference.account(row.id), reference.account(minted));
  }
}

void Oversell::at_end(const FinalState& final, const Reference&) {
  std::map<std::string, Account, std::less<>> rows;
  for (AccountRow& row : read_accounts(*final.furthest().books)) {
    rows.insert_or_assign(std::move(row.id), std::move(row.account));
  }
  for (const auto& [id, sold] : rows) {
    if (account::kind(id) == "SOLD") {
      check(final.at, "the final books", id, sold, rows[minted_id(id)]);
    }
  }
}

template Checker make_property<Oversell>(const SharedEvidence&);

}  // namespace properties
