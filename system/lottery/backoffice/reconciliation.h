// What staff do about money that the ledger does not know: they settle a stray, or confirm a
// restore. Each step may be repeated, so a request that has failed can be sent again.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/payments/payment_provider.h"

namespace lottery {

// The answer to a confirmation: what this request has done, as numbers of movements.
struct RestoreConfirmed {
  bool was_waiting = false;
  std::int64_t payouts_booked = 0;    // to the balances from which they came
  std::int64_t charges_refunded = 0;  // whose tickets are lost
  std::int64_t refunds_booked = 0;    // to the operator
  std::int64_t left = 0;              // for staff
};
BOOST_DESCRIBE_STRUCT(RestoreConfirmed, (),
                      (was_waiting, payouts_booked, charges_refunded, refunds_booked, left))

// `restored_us`, and the strays of all pages. Null: the ledger has not answered.
env::awaitable<std::optional<MattersView>> all_strays(LedgerClient* ledger);

class Reconciliation {
 public:
  // Ownership: both outlive it. `provider`: null if the lottery has none.
  Reconciliation(env::Env& env, LedgerClient& ledger, PaymentProvider* provider)
      : env_(env), ledger_(ledger), provider_(provider) {}

  // Both return a Reply for staff. 503: the ledger or the provider has not answered.
  //
  // A charge for which no customer is named is refunded first. One whose refund has been asked
  // for, and has not failed, is put on no balance: 409.
  env::awaitable<Reply> settle(SettleStray wish);
  // Books all that the provider has done since the backup, and then lets the lottery sell. 409: a
  // payout is left of which nobody knows whose it was, or the original lottery has gone on
  // since the restore; then nothing was refunded.
  env::awaitable<Reply> confirm(ConfirmRestore wish);

 private:
  // Null or false, everywhere: somebody has not answered.
  env::awaitable<std::optional<bool>> has_payment(std::string key, std::string object);
  env::awaitable<std::optional<std::int64_t>> book_lost_payouts(std::int64_t since_us,
                                                                ConfirmRestore wish);
  env::awaitable<std::optional<bool>> has_gone_on_since_the_restore();
  env::awaitable<bool> read_list_to_its_end();
  env::awaitable<bool> record_unlisted_charges(std::int64_t since_us);
  env::awaitable<Reply> settle_lost(std::vector<StrayView> strays, ConfirmRestore wish,
                                    RestoreConfirmed done);
  env::awaitable<Reply> refund_and_settle(StrayView charge, SettleStray wish);
  env::awaitable<Reply> credit_unless_refunded(StrayView charge, SettleStray wish);
  env::awaitable<Reply> settle_unlisted(SettleStray wish);
  env::awaitable<Reply> claim(std::string movement, const char* way);
  env::awaitable<env::Result<LedgerReply>> note(std::string id);
  env::awaitable<Reply> record_and_settle(RecordStray row, SettleStray wish);
  template <class Wish>
  env::awaitable<Reply> propose(Wish wish);

  env::Env& env_;
  LedgerClient& ledger_;
  PaymentProvider* const provider_;
};

}  // namespace lottery
