// S1: at every index and for every sku, tickets sold plus tickets held never exceed tickets minted.
// The property checks the rows of the books and also the reference, so it detects a wrong ledger
// even when the ledger's own rows are consistent.
//
// Oracle: the rows of SOLD and MINT after each entry that concerns them, the same accounts of the
// reference, and all rows at the end. The accounts may be right although buyers have got more, so
// the confirmed purchases of each draw are counted too. S2 does that for a `numbered` draw.
#include <map>
#include <string>
#include <utility>

#include "properties/lottery/evidence/property.h"

namespace properties {

class Oversell final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  void check(simnet::Time at, std::string_view where, std::string_view sold_id, const Account& sold,
             const Account& minted);
  void count_tickets(simnet::Time at, const PurchaseRow& row, const Reference& reference);

  struct Confirmed {
    std::map<std::string, std::int64_t> counts;  // by purchase
    std::int64_t sum = 0;
  };

  std::map<std::string, Confirmed> confirmed_;          // by draw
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

void Oversell::count_tickets(simnet::Time at, const PurchaseRow& row, const Reference& reference) {
  const Draw* const draw = reference.state().draw(row.draw);
  if (draw == nullptr || draw->game.kind == lottery::kNumbered) {
    return;
  }
  Confirmed& confirmed = confirmed_[row.draw];
  const std::int64_t count = row.state == "CONFIRMED" ? row.count : 0;
  confirmed.sum += count - std::exchange(confirmed.counts[row.id], count);
  if (count > 0) {
    expect(confirmed.sum <= draw->capacity, at,
           "{} has {} tickets, and with purchase {} its buyers have {}", row.draw, draw->capacity,
           row.id, confirmed.sum);
  }
}

void Oversell::on_event(simnet::Time at, const env::EventRef&, const Evidence& evidence) {
  if (evidence.reference.rewound()) {
    minted_.clear();
    confirmed_.clear();
  }
  for (const PurchaseRow& row : evidence.purchases) {
    count_tickets(at, row, evidence.reference);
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
