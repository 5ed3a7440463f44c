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
#pragma once

#include <map>
#include <string>

#include "properties/evidence/property.h"
#include "properties/evidence/whole_comparisons.h"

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
  void purchases(simnet::Time at, const Evidence& evidence);
  void whole(simnet::Time at, store::Database& books, const Reference& reference);

  std::map<std::string, Account, std::less<>> last_;  // rows as last read
  std::map<std::string, Sums, std::less<>> sums_;     // of last_, per ledger
  WholeComparisons comparisons_{4};
  bool stale_ = false;  // changed rows could not be read, so compare everything next
};

}  // namespace properties
