// A provider may add a row to its list of what has moved behind rows that it has shown already, and
// so behind the ledger's cursor. This reads the list backwards from the cursor, and records what
// the books lack.
//
// It goes back a little often, and far seldom, so each row is read about fifteen times. Limit: a
// row that comes more than three days late (with the default of --reconcile-every) may be missed.
#pragma once

#include <array>

#include "system/env/async.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/payments/idle_pace.h"
#include "system/lottery/payments/payment_options.h"
#include "system/lottery/payments/payment_provider.h"

namespace lottery {

class LateRows {
 public:
  // Ownership: `ledger` and `provider` outlive it.
  LateRows(env::Env& env, LedgerClient& ledger, PaymentProvider& provider,
           const PaymentOptions& options);

  env::awaitable<void> watch();  // until stop()
  void stop();

 private:
  // Both in units of PaymentOptions::list_every.
  struct Depth {
    std::int64_t every = 0;
    std::int64_t span = 0;
  };
  static constexpr std::array<Depth, 3> kDepths{{{5, 25}, {60, 300}, {1440, 4320}}};

  // Both return false if the provider or the ledger has failed them.
  env::awaitable<bool> search(LookBack step);
  env::awaitable<bool> record(RecordMovement row);

  env::Env& env_;
  LedgerClient& ledger_;
  PaymentProvider& provider_;
  const env::Duration unit_;
  IdlePace pace_;
  std::string cursor_;
  env::Instant cursor_moved_at_;
  std::array<env::Instant, kDepths.size()> due_at_;
  bool is_stopped_ = false;
  env::Condition stopped_;
};

}  // namespace lottery
