#include "system/lottery/worker/worker.h"

#include <algorithm>
#include <utility>

#include "system/lottery/protocol/duty_events.h"
#include "system/lottery/protocol/events.h"
#include "system/lottery/protocol/settlement_rows.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"
#include "system/rpc/codec.h"
#include "system/traffic/events.h"

namespace lottery {
namespace {

constexpr env::Duration kWorkRound = std::chrono::milliseconds(800);  // average, as for the next
constexpr env::Duration kSettlementRound = std::chrono::seconds(2);
constexpr env::Duration kNextFile = std::chrono::milliseconds(50);  // after a full one
constexpr env::Duration kBankTimeout = std::chrono::seconds(3);
constexpr env::Duration kBankRestart = std::chrono::milliseconds(2500);
constexpr env::Duration kReconnect = std::chrono::milliseconds(500);
static_assert(kBankRestart + kBankTimeout < std::chrono::microseconds(kLeaseBase_us));
constexpr env::Duration kRecordRetry = std::chrono::milliseconds(300);
const probe::Threshold<std::int64_t> kJobsPerRound{"worker.jobs_per_round", 100, {1, 3}};
const probe::Threshold<int> kRecordTries{"worker.record_tries", 3, {1, 2}};
constexpr env::Duration kJobRenewal = std::chrono::seconds(5);  // the lease is kJobLease_us
constexpr std::uint64_t kSlowJobsPerFailure = 3;
constexpr int kRecordedStatus = 200;
constexpr int kUnmatchedStatus = 404;

// A random time from half a round to one and a half, so that workers that started together do not
// do the same work twice.
env::Duration jittered(env::Env& env, env::Duration round) {
  const auto jitter = static_cast<std::int64_t>(env.random("worker.round") %
                                                static_cast<std::uint64_t>(round.count()));
  return round / 2 + env::Duration(jitter);
}

}  // namespace

Worker::Worker(env::Env& env, WorkerOptions options)
    : env_(env),
      options_(std::move(options)),
      ledger_(env, options_.ledger),
      bank_(env, traffic::equals({options_.bank})),
      draws_(env, ledger_, options_.draws),
      winners_(env, ledger_),
      woken_(env),
      rounds_(env),
      work_(env) {}

void Worker::start() {
  rounds_.spawn(work_loop());
  rounds_.spawn(settlement_loop());
}

env::awaitable<void> Worker::drain(env::Instant deadline) {
  probe::tracepoint(DrainBegan{false});
  draining_ = true;
  woken_.notify_all();
  co_await rounds_.join(deadline);
  co_await work_.join(deadline);
  probe::tracepoint(DrainEnded{false, env_.now() < deadline});
}

env::awaitable<void> Worker::work_loop() {
  while (!draining_) {
    probe::tracepoint(LoopPaused{Loop::work, kWorkRound});
    if (!std::exchange(work_waits_, false)) {
      co_await woken_.wait_until(env_.now() + jittered(env_, kWorkRound));
    }
    probe::tracepoint(LoopResumed{Loop::work});
    const env::Result<DueView> due = co_await read_due();
    if (!due) {
      continue;
    }
    learn(*due);
    co_await take_work(*due);
    // It may need a later format. While that is refused, so is every command in the same call.
    if (!due->restrained.empty() && !draining_ && !std::exchange(is_ending_payments_, true)) {
      work_.spawn(end_payments(due->restrained));
    }
  }
}

// A replica that is behind may not know of a restore yet.
env::awaitable<env::Result<DueView>> Worker::read_due() {
  return may_be_restored_ ? ledger_.latest_due() : ledger_.due();
}

void Worker::learn(const DueView& due) {
  settled_ = due.settled_sequence;
  may_be_restored_ = may_be_restored_ && due.is_restored;
}

env::awaitable<void> Worker::take_work(DueView due) {
  if (!due.next_step.empty() && !draining_) {
    work_.spawn(draws_.advance(due.next_step));
  }
  Proposals commands;
  if (due.draws) {
    commands.push_back(CloseDraws{});
  }
  if (due.holds) {
    commands.push_back(ExpireHolds{});
  }
  const std::size_t leases = commands.size();
  const std::int64_t free = std::min(free_calls(), kMaxCallsPerLease);
  const bool calls = due.bank_calls && free > 0;
  if (calls) {
    commands.push_back(lease_of(free));
  }
  if (due.jobs) {
    commands.push_back(LeaseJobs{std::string(env_.host_name()), kJobsPerRound, {}});
  }
  if (commands.empty()) {
    co_return;
  }
  const std::vector<env::Result<LedgerReply>> replies =
      co_await ledger_.propose(std::move(commands));
  if (calls) {
    const std::int64_t taken = take_bank_calls(replies[leases]);
    calls_wait_ = taken == free;
    probe::tracepoint(slots(SlotStep::Kind::leased, free - taken));
  }
  if (due.jobs) {
    take_jobs(replies.back());
  }
}

// The server that took the break or block has tried this once.
env::awaitable<void> Worker::end_payments(std::string customer) {
  Command ending = EndPayments{std::move(customer)};
  co_await ledger_.propose(std::move(ending));
  is_ending_payments_ = false;
}

std::int64_t Worker::free_calls() const {
  if (draining_ || bank_breaker_.pauses(env_.now())) {
    return 0;
  }
  const std::int64_t free = bank_breaker_.closed() ? bank_calls_.free() : 1;
  return std::max<std::int64_t>(0, free - leases_);
}

LeaseBankCalls Worker::lease_of(std::int64_t calls) const {
  return lottery::lease_of(std::string(env_.host_name()), calls, options_.terms, bank_time_us_);
}

SlotStep Worker::slots(SlotStep::Kind kind, std::int64_t unused) const {
  return {false,       kind,  free_calls(), bank_calls_.limit(), draining_, bank_breaker_.closed(),
          calls_wait_, unused};
}

std::optional<Command> Worker::lease() {
  if (free_calls() == 0) {
    calls_wait_ = true;
    probe::tracepoint(slots(SlotStep::Kind::denied));
    return std::nullopt;
  }
  ++leases_;
  probe::tracepoint(slots(SlotStep::Kind::reserved));
  return lease_of(1);
}

void Worker::take_leased(const env::Result<LedgerReply>& reply) {
  --leases_;
  probe::tracepoint(slots(SlotStep::Kind::released));
  take_bank_calls(reply);
}

std::int64_t Worker::take_bank_calls(const env::Result<LedgerReply>& reply) {
  if (!reply || reply->status != 200) {
    return 0;
  }
  BankCalls calls = rpc::try_decode_known<BankCalls>(reply->body).value_or(BankCalls());
  for (BankCall& call : calls.calls) {
    work_.spawn(resolve(std::move(call)));
  }
  return static_cast<std::int64_t>(calls.calls.size());
}

// A round for each place would cost the ledger more than the calls themselves.
void Worker::fill_places() {
  if (calls_wait_ && free_calls() >= std::max<std::int64_t>(1, bank_calls_.limit() / 4)) {
    calls_wait_ = false;
    wake();
  }
}

void Worker::take_jobs(const env::Result<LedgerReply>& reply) {
  if (!reply || reply->status != 200) {
    return;
  }
  auto leased = rpc::try_decode_known<JobViews>(reply->body);
  if (!leased) {
    return;
  }
  for (JobView& job : leased->jobs) {
    work_.spawn(Winners::does(job) ? find_winners(std::move(job), reply->index)
                                   : write_receipt(std::move(job)));
  }
  probe::tracepoint(LoopFetched{Loop::work, std::ssize(leased->jobs)});
  if (std::ssize(leased->jobs) == kJobsPerRound) {
    wake();  // there are more
  }
}

// The next range or batch waits already.
env::awaitable<void> Worker::find_winners(JobView job, std::int64_t index) {
  co_await winners_.work_on(std::move(job), index);
  probe::tracepoint(WinnersDone{});
  wake();
}

// A job that cannot be completed in time is handed out again, under another token.
env::awaitable<void> Worker::write_receipt(JobView job) {
  JobView copy = job;
  const bool written = co_await work_on(std::move(copy));
  Command done = FailJob{job.job, job.token, job.attempt, "the receipt could not be written"};
  if (written) {
    done = CompleteJob{job.job, job.token, job.attempt, "receipt: " + job.payload};
  }
  co_await record(std::move(done));
}

env::awaitable<bool> Worker::work_on(JobView job) {
  const std::chrono::milliseconds takes(env_.setting("worker.job_takes_ms", 0));
  const env::Instant end = env_.now() + takes;
  env::Instant renewal = env_.now() + kJobRenewal;
  while (env_.now() < end) {
    if (draining_) {
      probe::hit<"worker.job_given_back">();
      co_return false;
    }
    co_await woken_.wait_until(std::min(end, renewal));
    if (env_.now() >= renewal) {
      renewal = env_.now() + kJobRenewal;
      Command more = RenewJob{job.job, job.token};
      co_await ledger_.propose(std::move(more));
    }
  }
  const std::int64_t fails_ppm = env_.setting("worker.job_fails_ppm", 0);
  if (fails_ppm > 0) {
    co_return static_cast<std::int64_t>(env_.random("worker.job") % 1'000'000) >= fails_ppm;
  }
  co_return takes.count() == 0 || env_.random("worker.job") % kSlowJobsPerFailure != 0;
}

env::awaitable<void> Worker::resolve(BankCall call) {
  const bool needs_confirmation = call.kind != "refund";
  if (!settled_ || (may_be_restored_ && needs_confirmation)) {
    const env::Result<DueView> due = co_await read_due();
    if (!due) {
      co_return;
    }
    learn(*due);
  }
  if (may_be_restored_ && needs_confirmation) {
    co_return;  // the ledger hands it out again
  }
  BankStep step = first_step(call);
  while (step.what != BankStep::Do::end) {
    const bool looks_up = step.what == BankStep::Do::look_up;
    const BankReply reply = co_await ask_bank(call, step);
    step = next_step(call, step, reply);
    probe::hit_if<"worker.outcome_looked_up">(looks_up && step.what == BankStep::Do::end);
  }
  if (std::optional<Command> fact = fact_of(call, step.outcome)) {
    co_await record(std::move(*fact));
  }
  probe::hit_if<"worker.outcome_unknown">(step.outcome.empty());
}

env::awaitable<BankReply> Worker::ask_bank(BankCall call, BankStep step) {
  const bool sends = step.what == BankStep::Do::send;
  if (!bank_breaker_.allows(env_.now())) {
    probe::hit_if<"worker.bank_left_alone">(sends);
    co_return BankReply();
  }
  rpc::HttpRequest request = request_of(call, step, settled_.value_or(0));
  if (sends) {
    env_.emit(BankCallSent{call.kind, request.header(kKeyHeader), call.purchase,
                           std::string(env_.host_name())});
  }
  co_return co_await ask_bank_with(std::move(request));
}

env::awaitable<BankReply> Worker::ask_bank_with(rpc::HttpRequest request) {
  const env::Instant begin = env_.now();
  bank_calls_.begin();
  probe::tracepoint(slots(SlotStep::Kind::began));
  const traffic::HttpCaller::Outcome answer = co_await reach_bank(std::move(request));
  const bool answered = answer.response && answer.response->status < 429;
  probe::hit_if<"worker.bank_overloaded">(!answered);
  const BankCallOver over{std::string(env_.host_name()), answered ? 1 : 0,
                          std::chrono::ceil<std::chrono::milliseconds>(env_.now() - begin).count()};
  env_.emit(over);
  bank_calls_.end(answered);
  answered ? failures_.succeeded()
           : failures_.failed("the bank does not answer, or is overloaded", false, env_.now());
  fill_places();
  probe::tracepoint(slots(SlotStep::Kind::ended));
  if (bank_breaker_.ended(answered, env_.now())) {
    const traffic::BreakerOpened opened{
        std::string(env_.host_name()), options_.bank.host,
        std::chrono::duration_cast<std::chrono::milliseconds>(traffic::Breaker::kPause).count()};
    env_.emit(opened);
  }
  co_return answer.response ? BankReply{true, answer.response->status, answer.response->body}
                            : BankReply{true};
}

// A bank that restarts refuses connections for about two seconds. The ledger would hand the call
// out again after six, and then after twelve, and by then the draw may have closed. So a request of
// which nothing was sent is tried again for that long.
env::awaitable<traffic::HttpCaller::Outcome> Worker::reach_bank(rpc::HttpRequest request) {
  const env::Instant last_try = env_.now() + kBankRestart;
  probe::tracepoint(TryBegan{&request, true});
  for (;;) {
    rpc::HttpRequest copy = request;
    traffic::HttpCaller::Outcome answer =
        co_await bank_.ask(0, std::move(copy), env_.now() + kBankTimeout);
    const bool is_sent = answer.response || answer.may_have_acted;
    probe::tracepoint(TryEnded{&request, TryEnded::Of::bank, is_sent});
    if (is_sent || env_.now() >= last_try) {
      co_return answer;
    }
    co_await env::sleep_for(env_, std::min(kReconnect, last_try - env_.now()));
    if (draining_ || !bank_breaker_.closed()) {
      co_return answer;
    }
    probe::hit<"worker.bank_tried_again">();
    probe::tracepoint(TryBegan{&request, false});
  }
}

env::awaitable<void> Worker::record(Command fact) {
  for (int attempt = 0; attempt < kRecordTries; ++attempt) {
    probe::tracepoint(TryBegan{&fact, attempt == 0});
    Command copy = fact;
    const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(copy));
    probe::tracepoint(TryEnded{&fact, TryEnded::Of::worker, reply.has_value()});
    if (reply) {
      probe::hit_if<"worker.fact_recorded_late">(attempt > 0);
      co_return;
    }
    co_await env::sleep_for(env_, kRecordRetry);
  }
  probe::hit<"worker.fact_not_recorded">();
}

env::awaitable<void> Worker::settlement_loop() {
  bool has_more = false;
  while (!draining_) {
    probe::tracepoint(LoopPaused{Loop::settlement, kSettlementRound});
    const env::Instant next =
        env_.now() + jittered(env_, std::exchange(has_more, false) ? kNextFile : kSettlementRound);
    while (env_.now() < next && !draining_) {
      co_await woken_.wait_until(next);
    }
    probe::tracepoint(LoopResumed{Loop::settlement});
    env::Result<DueView> due = co_await ledger_.due();
    if (!due) {
      continue;
    }
    rpc::HttpRequest request{"GET",
                             "/v1/settlement?after=" + std::to_string(due->settled_sequence)};
    const traffic::HttpCaller::Outcome answer =
        co_await bank_.ask(0, std::move(request), env_.now() + kBankTimeout);
    if (!answer.response || answer.response->status != 200) {
      continue;
    }
    SettlementFile file;
    try {
      file = rpc::decode_known<SettlementFile>(answer.response->body);
    } catch (const rpc::CodecError&) {
      continue;
    }
    probe::tracepoint(LoopFetched{Loop::settlement, std::ssize(file.rows)});
    has_more = std::ssize(file.rows) >= kRowsPerFile;
    co_await take_settlement(std::move(file), std::move(*due));
  }
}

env::awaitable<void> Worker::take_settlement(SettlementFile file, DueView due) {
  bank_time_us_ = std::max(bank_time_us_, file.as_of_us);
  Proposals facts = facts_of(std::move(file), due);
  // The ledger refuses an unmatched row each time. Those that it has not passed are in the file.
  Proposals passed;
  while (!unanswered_rows_.empty() && unanswered_rows_.begin()->first <= due.settled_sequence) {
    passed.emplace_back(unanswered_rows_.extract(unanswered_rows_.begin()).mapped());
  }
  facts.insert(facts.begin(), passed.begin(), passed.end());
  if (!facts.empty()) {
    Proposals copy = facts;
    const std::vector<env::Result<LedgerReply>> replies = co_await ledger_.propose(std::move(copy));
    probe::hit_if<"worker.settlement_broken_off">(!replies.back());
    for (std::size_t i = 0; i < facts.size(); ++i) {
      const auto* const row = std::get_if<RecordSettlement>(&facts[i]);
      if (row != nullptr && !replies[i]) {
        unanswered_rows_.emplace(row->sequence, *row);
      } else if (row != nullptr) {
        unanswered_rows_.erase(row->sequence);
        if (replies[i]->status == kUnmatchedStatus) {
          unmatched_rows_.emplace(row->sequence, *row);
        }
      }
    }
  }
  if (!unmatched_rows_.empty()) {
    co_await report_unmatched();
  }
}

// What is not taken waits for the next round.
env::awaitable<void> Worker::report_unmatched() {
  for (auto row = unmatched_rows_.begin(); row != unmatched_rows_.end();) {
    Command stray = stray_of(row->second);
    const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(stray));
    if (!reply) {
      co_return;
    }
    row = reply->status == kRecordedStatus ? unmatched_rows_.erase(row) : std::next(row);
  }
}

}  // namespace lottery
