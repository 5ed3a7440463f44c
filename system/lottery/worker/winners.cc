#include "system/lottery/worker/winners.h"

#include <algorithm>
#include <utility>

#include "system/lottery/rules/prize_check.h"
#include "system/lottery/worker/tracepoints.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"

namespace lottery {
namespace {

constexpr std::int64_t kBatchMin = 50;
const probe::Threshold<std::int64_t> kBatchMax{"worker.winners_per_job", 1000, {4, 12}};
constexpr env::Duration kQuick = std::chrono::milliseconds(60);  // the ledger has time for more
constexpr env::Duration kSlow = std::chrono::milliseconds(200);

Command given_up(const JobView& job, std::string reason) {
  return FailJob{job.job, job.token, job.attempt, std::move(reason)};
}

}  // namespace

std::int64_t Pace::batch() const { return std::min(batch_, kBatchMax.get()); }

void Pace::took(env::Duration time) {
  if (time < kQuick) {
    batch_ = std::min(kBatchMax.get(), batch_ + batch_ / 4);
  } else if (time > kSlow) {
    probe::hit<"winners.slowed_down">();
    batch_ = std::max(kBatchMin, batch_ / 2);
  }
}

env::awaitable<void> Winners::work_on(JobView job, std::int64_t index) {
  Command done = CreditPrizes{job.job, job.token, job.attempt, pace_.batch()};
  if (job.kind == kWinsJob) {
    JobView copy = job;
    done = co_await check_tickets(std::move(copy), index);
  }
  const env::Instant begin = env_.now();
  const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(done));
  pace_.took(env_.now() - begin);
  probe::tracepoint(WinnersTimed{env_.now() - begin, pace_.batch()});
  if (reply && reply->status == 409) {
    probe::hit<"winners.refused">();
    const auto refusal = rpc::decode_known<ErrorView>(reply->body);
    Command fail = given_up(job, "the ledger says " + refusal.error);
    co_await ledger_.propose(std::move(fail));
  }
}

env::awaitable<Command> Winners::check_tickets(JobView job, std::int64_t index) {
  const env::Result<WinsTask> task = co_await ledger_.wins_task(job.payload, index);
  if (!task) {
    co_return given_up(job, "the numbers could not be read");
  }
  const env::Result<TicketRows> page = co_await ledger_.tickets(job.payload, task->checked, index);
  if (!page || page->rows.empty()) {
    co_return given_up(job, "the tickets could not be read");
  }
  const PrizeCheck check(task->game, task->numbers);
  RecordWins found{job.job, job.token, job.attempt, 0, {}};
  const std::int64_t until = task->checked + pace_.batch();
  for (const TicketRow& ticket : page->rows) {
    if (ticket.number > until) {
      break;
    }
    found.last = ticket.number;
    for (const std::int64_t tier : check.tiers_of(ticket.number, ticket.choice)) {
      found.wins.push_back({ticket.number, tier});
    }
  }
  co_return found;
}

}  // namespace lottery
