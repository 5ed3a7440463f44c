// S5: in each ledger debits equal credits at every index, posted columns only grow, and the books
// are exactly what the committed log says.
//
// Oracle: after each entry, the rows that it concerns are compared with the reference. All rows of
// accounts, transfers, purchases, tickets and the plain tables (table_rows.cc: draws, results,
// sessions, locks, plans, outbox, jobs, receipts) are compared after each restart, at the end, and
// at some entries: at every 64th as long as the log holds at most 4096 commands, then whenever the
// number of commands has grown fourfold. The property also checks that entries are applied once and
// in order. Blind: columns that are not compared (idempotency rows and the times of bank calls
// affect only replies, which S7 checks); between two comparisons of all rows, a wrong change of a
// row that the entry does not concern.
#include <map>
#include <string>
#include <utility>

#include "properties/lottery/evidence/all_rows.h"
#include "properties/lottery/evidence/book_comparison.h"
#include "properties/lottery/evidence/property.h"
#include "properties/lottery/evidence/whole_comparisons.h"
#include "system/store/archive.h"

namespace properties {

class Conservation final : public Property {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  struct Sums {
    std::int64_t pending = 0;  // debits - credits
    std::int64_t posted = 0;
  };

  void grown(simnet::Time at, std::string_view id, const Account& before, const Account& now);
  void row(simnet::Time at, const AccountRow& row, const Reference& reference);
  void balances(simnet::Time at, const Reference& reference);
  void whole(simnet::Time at, store::Database& books, const Reference& reference);

  std::map<std::string, Account, std::less<>> last_;  // rows as last read
  std::map<std::string, Sums, std::less<>> sums_;     // of last_, per ledger
  WholeComparisons comparisons_{4};
  bool stale_ = false;  // changed rows could not be read, so compare everything next
};

void Conservation::grown(simnet::Time at, std::string_view id, const Account& before,
                         const Account& now) {
  expect(now.debits_posted >= before.debits_posted && now.credits_posted >= before.credits_posted,
         at, "posted sums of {} shrank: debits {} to {}, credits {} to {}", id,
         before.debits_posted, now.debits_posted, before.credits_posted, now.credits_posted);
}

// Compares the row with the reference and with its earlier values.
void Conservation::row(simnet::Time at, const AccountRow& row, const Reference& reference) {
  const Account& now = row.account;
  const std::string wrong = difference(row.id, now, reference.state().books().account(row.id));
  expect(wrong.empty(), at, "after entry {} {}", as_entry(reference.applied_index()), wrong);
  Account& before = last_[row.id];
  grown(at, row.id, before, now);
  Sums& sums = sums_[now.ledger.empty() ? before.ledger : now.ledger];
  sums.pending +=
      (now.debits_pending - now.credits_pending) - (before.debits_pending - before.credits_pending);
  sums.posted +=
      (now.debits_posted - now.credits_posted) - (before.debits_posted - before.credits_posted);
  before = now;
}

void Conservation::balances(simnet::Time at, const Reference& reference) {
  for (const auto& [ledger, sums] : sums_) {
    expect(sums.pending == 0 && sums.posted == 0, at,
           "after entry {} the {} ledger is out of balance by {} posted and {} pending",
           as_entry(reference.applied_index()), ledger, sums.posted, sums.pending);
  }
}

void Conservation::whole(simnet::Time at, store::Database& recent, const Reference& reference) {
  stale_ = true;  // until every row has been read
  const auto all = store::Archive(recent).empty() ? nullptr : all_rows_of(recent);
  store::Database& books = all != nullptr ? *all : recent;
  const std::vector<AccountRow> rows = read_accounts(books);
  const auto report = [&](const Differences& differences) {
    checked(differences.compared);
    for (const std::string& sentence : differences.first) {
      violated(at, "at entry " + as_entry(reference.applied_index()) + " " + sentence);
    }
  };
  report(compare_accounts(rows, reference.state().books()));
  report(compare_rest(books, reference.state()));
  if (reference.rewound()) {
    last_.clear();
  }
  std::map<std::string, Account, std::less<>> before = std::exchange(last_, {});
  sums_.clear();
  for (const AccountRow& row : rows) {
    grown(at, row.id, before[row.id], row.account);
    Sums& sums = sums_[row.account.ledger];
    sums.pending += row.account.debits_pending - row.account.credits_pending;
    sums.posted += row.account.debits_posted - row.account.credits_posted;
    last_.insert_or_assign(row.id, row.account);
  }
  balances(at, reference);
  stale_ = false;
}

void Conservation::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  const Reference& reference = evidence.reference;
  for (const Breach& breach : reference.breaches()) {
    if (breach.property == id()) {
      violated(at, breach.what);
    }
  }
  if (evidence.books == nullptr) {
    stale_ = stale_ || !reference.folded().empty();
    return;
  }
  if (stale_ || event.as<lottery::LedgerRecovered>() != nullptr ||
      event.as<lottery::LedgerRestored>() != nullptr) {
    whole(at, *evidence.books, reference);
    return;
  }
  for (const AccountRow& account : evidence.accounts) {
    row(at, account, reference);
  }
  balances(at, reference);
  for (const PurchaseRow& purchase : evidence.purchases) {
    const std::string wrong = difference(purchase, reference.state().purchase(purchase.id));
    expect(wrong.empty(), at, "after entry {} {}", as_entry(reference.applied_index()), wrong);
  }
  if (!reference.folded().empty() &&
      comparisons_.due(reference.applied_index(), reference.commands())) {
    whole(at, *evidence.books, reference);
  }
}

// The last entry may have reached the books without its event: power was cut after the commit. Then
// the books must match the reference after one more entry.
void Conservation::at_end(const FinalState& final, const Reference& reference) {
  for (const FinalReplica& replica : final.replicas) {
    const auto applied = reference.replicas().find(replica.node);
    if (replica.durable_index && !replica.excused && applied != reference.replicas().end()) {
      expect(*replica.durable_index >= Reference::kept_after_crash(applied->second), final.at,
             "node {} had applied {} entries, and committed its books after {}",
             as_node(replica.node), applied->second, *replica.durable_index);
    }
  }
  const std::vector<AccountRow> rows = read_accounts(*final.furthest().books);
  if (reference.applied_index() < reference.committed_index()) {
    Reference next = reference;
    next.fold_next();
    if (compare_accounts(rows, next.state().books()).count == 0 &&
        compare_rest(*final.furthest().books, next.state()).count == 0) {
      whole(final.at, *final.furthest().books, next);
      return;
    }
  }
  whole(final.at, *final.furthest().books, reference);
}

template Checker make_property<Conservation>(const SharedEvidence&);

}  // namespace properties
