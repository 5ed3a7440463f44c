// What waits for staff because it fits nothing, and how they put the books right
// (docs/lottery/ledger-corrections.md).
//
// Decisions:
// - A debit does not touch the wallet. A restore may lose a prize together with its payout. The
//   payout is booked first, and the prize is won again when its draw is repeated, so the wallet can
//   be empty at the time of the debit.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "system/lottery/rules/books.h"
#include "system/lottery/rules/conduct.h"
#include "system/lottery/rules/outbox.h"
#include "system/lottery/rules/payment_table.h"
#include "system/lottery/rules/sessions.h"

namespace lottery {

class Corrections {
 public:
  Corrections(store::Database& database, Books& books, Outbox& outbox, Sessions& sessions,
              Conduct& conduct, PaymentTable& payments)
      : database_(database),
        books_(books),
        outbox_(outbox),
        sessions_(sessions),
        conduct_(conduct),
        payments_(payments) {}

  Reply run(const CorrectBalance& command, const LogPoint& at);
  Reply run(const RecordStray& command, const LogPoint& at);
  Reply run(const SettleStray& command, const LogPoint& at);
  Reply run(const MarkRestored& command, const LogPoint& at);
  Reply run(const ConfirmRestore& command);

  // Does nothing if the movement is known.
  void keep(const RecordStray& stray, const LogPoint& at);
  bool knows(std::string_view movement);  // as a stray, settled or not
  std::vector<StrayView> strays(std::int64_t limit, std::int64_t skip);  // the latest first

 private:
  // Moves `amount` from the account `source` to the customer, who is told; below 0, the other way.
  // An empty `customer` stands for the operator.
  void adjust(std::string transfer, std::string_view source, const std::string& customer,
              const AdjustmentView& change);

  store::Database& database_;
  Books& books_;
  Outbox& outbox_;
  Sessions& sessions_;
  Conduct& conduct_;
  PaymentTable& payments_;
};

}  // namespace lottery
