// Brings restored books in line with a bank that has gone on since the backup. It uses ordinary
// commands only, so the rules keep the books right, the workers do what is left to do, and an audit
// judges all of it.
//
// The id of a purchase names its place in the log. A purchase that is lost is made again at that
// place, for nobody, and given up at once: the worker then refunds it, and its id is not used a
// second time. A reservation that the backup has gets its ticket. A payout that is lost is taken
// from its balance if the remains say whose it was, and else waits for staff. The last entry marks
// the books as restored, so nothing is sold or paid out until an operator confirms.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "system/lottery/rules/ledger_state.h"
#include "system/serve/backup/remains.h"

namespace serve {

struct Sum {
  std::int64_t count = 0;
  std::int64_t amount = 0;  // minor units
};

struct Reconciled {
  std::int64_t last_entry = 0;  // of which the bank knows; 0: none after the backup
  Sum completed;                // purchases that were under way, and have their tickets
  Sum to_refund;                // lost purchases
  Sum refunded_before;          // purchases that the bank has refunded already
  Sum payouts_booked;           // lost, and taken from their balances again
  // Nothing tells whose balance they came from.
  std::vector<std::pair<std::string, std::int64_t>> lost_payouts;  // id and amount
  std::int64_t accounts = 0;   // that were made, or whose password was changed, and are taken over
  std::int64_t standings = 0;  // breaks, limits and marks of so many users
};

// The last row of the bank's journal of which the books know.
std::int64_t last_known_row(store::Database& books, store::Database& bank);

// Applies entries to `ledger`, and calls `store` with each of them first. Errors: store::Error;
// StartError when the bank's records do not fit the books.
Reconciled reconcile(lottery::LedgerState& ledger, store::Database& books, store::Database& bank,
                     const std::function<void(const lottery::Entry&)>& store,
                     const Remains& remains = {});

}  // namespace serve
