// The worker makes the bank calls of purchases and payouts, expires holds, closes draws when their
// time has come and takes them to their numbers (draw_steps.h), finds and pays the winners
// (winners.h), and writes receipts. It holds nothing that a crash could lose: it gets all work from
// the ledger and reports every result to it.
//
// Payments are resolved forward: the same bank key is sent again until the bank gives a definite
// answer, or until it may no longer execute the call; then the settlement file decides
// (docs/lottery/ledger-rules.md, Purchase). A time-out, a 5xx or a
// conflict says nothing about the money. bank_steps.h has these decisions.
//
// In a restored lottery it makes refunds, but no charge and no payout until staff have confirmed.
// A row of the settlement file that fits nothing is reported to staff. The ledger has passed that
// row by then, so this report is the one thing that a crash can lose.
//
// When the bank mostly fails, the worker stops calling it for some seconds (system/traffic,
// breaker.h). The payments wait; a call that was not made says nothing about the money either.
//
// The setting worker.job_takes_ms (env::Env::setting) makes every receipt take that long. The
// worker then renews its lease on the job while it works, and one such job in three fails. With
// worker.job_fails_ppm so many of all receipts fail. A worker that is asked to end gives back the
// jobs that it has not finished.
//
// A call that cannot connect is tried again for 2.5 s, which is about how long a restart of the
// bank takes. Before a call is repeated, the bank is asked what became of its key; "not found" says
// nothing, because the outcome may be on its way. The time between rounds is random, so that two
// workers that started together do not do the same work twice.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "system/env/task_group.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/lottery/worker/bank_steps.h"
#include "system/lottery/worker/call_limit.h"
#include "system/lottery/worker/draw_steps.h"
#include "system/lottery/worker/failure_streak.h"
#include "system/lottery/worker/tracepoints.h"
#include "system/lottery/worker/winners.h"
#include "system/traffic/breaker.h"
#include "system/traffic/callers.h"

namespace lottery {

struct WorkerOptions {
  LedgerMembers ledger;
  env::Endpoint bank;
  BankTerms terms;  // of the bank
  DrawStepsOptions draws;
};

class Worker {
 public:
  Worker(env::Env& env, WorkerOptions options);
  void start();
  // Ends its rounds, then waits for the bank calls and jobs that are under way.
  env::awaitable<void> drain(env::Instant deadline);
  // The command that leases one bank call for this worker. Whoever takes a payment sends it along
  // and passes the reply to take_leased(), in any case and once. Null: the worker can make no
  // further call now, and the ledger hands the call out later.
  std::optional<Command> lease();
  void take_leased(const env::Result<LedgerReply>& reply);
  PaymentHealth health() const { return {failures_.why(env_.now())}; }

 private:
  env::awaitable<void> work_loop();
  env::awaitable<void> settlement_loop();
  // How many bank calls the worker can make now besides those that are under way.
  std::int64_t free_calls() const;
  SlotStep slots(SlotStep::Kind kind, std::int64_t unused = 0) const;
  LeaseBankCalls lease_of(std::int64_t calls) const;
  // A bank call has ended. Others may wait for its place.
  void fill_places();
  void wake() {  // starts the next round at once, because there may be work
    work_waits_ = true;
    woken_.notify_all();
  }
  env::awaitable<env::Result<DueView>> read_due();
  void learn(const DueView& due);
  env::awaitable<void> take_work(DueView due);
  env::awaitable<void> end_payments(std::string customer);
  env::awaitable<void> take_settlement(SettlementFile file, DueView due);
  env::awaitable<void> report_unmatched();
  std::int64_t take_bank_calls(const env::Result<LedgerReply>& reply);  // how many there were
  void take_jobs(const env::Result<LedgerReply>& reply);
  env::awaitable<void> write_receipt(JobView job);
  env::awaitable<void> find_winners(JobView job, std::int64_t index);
  // Spends the time that the job takes. False: it could not be done.
  env::awaitable<bool> work_on(JobView job);
  env::awaitable<void> resolve(BankCall call);
  env::awaitable<BankReply> ask_bank(BankCall call, BankStep step);
  env::awaitable<BankReply> ask_bank_with(rpc::HttpRequest request);
  env::awaitable<traffic::HttpCaller::Outcome> reach_bank(rpc::HttpRequest request);
  env::awaitable<void> record(Command fact);

  env::Env& env_;
  const WorkerOptions options_;
  LedgerClient ledger_;
  traffic::HttpCaller bank_;
  CallLimit bank_calls_;
  std::int64_t leases_ = 0;  // by lease(), with no reply yet
  // The latest as_of_us of a settlement file. A bank that keeps its keys for ever tells none.
  std::int64_t bank_time_us_ = 0;
  std::optional<std::int64_t> settled_;  // for kSettledHeader; null: the ledger has not said yet
  // Until the ledger has said otherwise. A restore begins with new processes, so it stays false.
  bool may_be_restored_ = true;
  bool is_ending_payments_ = false;
  // By sequence: rows that fit nothing and are not reported yet, or whose reply was lost.
  std::map<std::int64_t, RecordSettlement> unmatched_rows_;
  std::map<std::int64_t, RecordSettlement> unanswered_rows_;
  bool calls_wait_ = false;  // there were more bank calls than places for them
  traffic::Breaker bank_breaker_;
  FailureStreak failures_;
  DrawSteps draws_;
  Winners winners_;
  env::Condition woken_;  // also by drain()
  bool work_waits_ = false;
  bool draining_ = false;
  env::TaskGroup rounds_;  // endless loops that look for work
  env::TaskGroup work_;    // bank calls and jobs under way
};

}  // namespace lottery
