// The worker for payments that go through a provider. It gets the open payments from the ledger,
// takes each a step further, and reports what the provider says. It holds nothing that a crash
// could lose, and two cashiers with the same payment do no harm. payment_steps.h has its
// decisions.
#pragma once

#include <deque>
#include <optional>
#include <set>

#include "system/env/task_group.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/payments/late_rows.h"
#include "system/lottery/payments/payment_options.h"
#include "system/lottery/payments/payment_steps.h"
#include "system/lottery/worker/call_limit.h"
#include "system/lottery/worker/tracepoints.h"
#include "system/traffic/breaker.h"

namespace lottery {

class Cashier {
 public:
  // Ownership: `provider` outlives the cashier.
  Cashier(env::Env& env, const LedgerMembers& ledger, PaymentProvider& provider,
          const PaymentOptions& options);
  void start();
  env::awaitable<void> drain(env::Instant deadline);

  // Whether the ledger uses the provider. Until then no payment may be taken: the bank within would
  // give tickets for nothing.
  env::awaitable<bool> is_ready(env::Instant deadline);
  // As Worker::lease() and Worker::take_leased(). `asked`, here and below: when the lease was
  // proposed. Its age counts from then, because the process may stand still before it reads the
  // reply.
  std::optional<Command> lease();
  void take_leased(const env::Result<LedgerReply>& reply, env::Instant asked);
  // A buyer waits for this purchase. If no lease has brought its charge, because polls have taken
  // the places or opened the breaker, it begins under a limit and a breaker of its own.
  void begin_checkout(std::string purchase);
  // Answers a request to kPaymentEventsPath.
  env::awaitable<rpc::HttpResponse> hear(rpc::HttpRequest event);

 private:
  env::awaitable<void> start_if_admitted(KeyTerms key);
  void start_loops();
  env::awaitable<bool> answer_roll_call(std::string roll_call);
  env::awaitable<void> lease_loop();
  env::awaitable<void> list_loop();
  std::int64_t free_calls() const;
  SlotStep slots(SlotStep::Kind kind, std::int64_t unused = 0) const;
  // Returns how many there were.
  std::size_t take(const env::Result<LedgerReply>& reply, env::Instant asked);
  env::awaitable<void> resolve(PaymentView payment, env::Instant asked);
  void start_checkouts();
  env::awaitable<void> check_out(std::string purchase);
  env::awaitable<void> report(PaymentView payment, Standing standing);  // if it is news
  // The note of how many keys of a refund are spent. Null: the ledger has not answered.
  env::awaitable<std::optional<SessionView>> keys_note(PaymentView refund);
  // Returns what the provider has said last.
  env::awaitable<Standing> advance(PaymentView payment, env::Instant asked,
                                   std::int32_t spent_keys = 0);
  // The payment as the ledger has it afterwards; null: that is not known.
  env::awaitable<std::optional<PaymentView>> record(PaymentView payment, Standing standing);
  env::awaitable<Standing> ask(PaymentStep step, env::Instant asked, std::int32_t spent_keys);

  env::Env& env_;
  LedgerClient ledger_;
  PaymentProvider& provider_;
  const UseProvider terms_;
  const std::optional<KeyTerms> key_;
  const env::Duration list_every_;
  CallLimit calls_;
  traffic::Breaker breaker_;
  CallLimit checkouts_;
  traffic::Breaker checkout_breaker_;
  std::deque<std::string> waiting_checkouts_;  // purchases
  std::set<std::string> beginning_;            // purchases whose first step is under way, or waits
  IdlePace list_pace_;
  LateRows late_rows_;
  std::int64_t leases_ = 0;  // by lease(), with no reply yet
  bool is_ready_ = false;
  bool payments_wait_ = false;  // there were more than places for them
  bool is_draining_ = false;
  env::Condition changed_;  // is_ready_ or is_draining_
  env::Condition has_room_;
  env::TaskGroup rounds_;
  env::TaskGroup work_;
};

}  // namespace lottery
