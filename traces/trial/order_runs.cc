#include "traces/trial/order_runs.h"

#include <map>

#include "traces/runs/pool.h"
#include "traces/search/faults/disturbed.h"
#include "traces/terminal/machine.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"
#include "traces/trial/play.h"
#include "traces/writer.h"

namespace trial {
namespace {

constexpr std::int64_t kOrderHangsAfter_us = 600'000'000;  // of processor time

}  // namespace

traces::Trace with_order(traces::Trace recipe, const orders::Order& order) {
  recipe.scenario[orders::kOrderMember] = to_json(order);
  return commands::prolonged(std::move(recipe), (order.wait_ms + 999) / 1000);
}

traces::Trace OrderRuns::recipe_for(orders::Order order,
                                    const exhaustive::Schedule& schedule) const {
  order.turns = schedule.turns;
  return with_order(recipe_, order);
}

fuzz::Result OrderRuns::run(const orders::Order& order,
                            const exhaustive::Schedule& schedule) const {
  const traces::Trace recipe = recipe_for(order, schedule);
  orders::Steering steering = steering_;
  steering.asleep = schedule.asleep;
  const Played played =
      play(trial_, {.recipe = &recipe, .drops_trace_that_holds = true, .steering = &steering});
  fuzz::Result result;
  result.more = to_text(steering.record);
  result.blind_spots = played.blind_spots;
  // A redundant run is ended early, but what has failed until then counts.
  const orders::Record& record = steering.record;
  const traces::Outcome outcome = played.trace.verdict.outcome;
  const bool is_ended_early = record.is_redundant && outcome == traces::Outcome::interrupted;
  if (!is_ended_early && !record.has_held_too_long && outcome != traces::Outcome::holds) {
    result.trace = traces::to_text(played.trace);
  }
  return result;
}

bool OrderRuns::make(const orders::Order& order, const exhaustive::Interleavings::Options& options,
                     commands::Proof& proof, const std::function<bool(OrderRun&)>& take) const {
  exhaustive::Interleavings search(options);
  std::map<std::uint64_t, exhaustive::Schedule> started;  // by the number of the run
  std::map<std::uint64_t, std::optional<fuzz::Result>> ended;
  fuzz::Subject subject;
  subject.run = [&](const fuzz::Task& task) { return run(order, started.at(task.seed)); };
  fuzz::Pool pool(subject, {how_.jobs, kOrderHangsAfter_us}, terminal::monotonic_us);
  terminal::ProgressLine line(how_.is_quiet);
  for (std::uint64_t next = 0, done = 0; next > done || search.waiting() > 0;) {
    for (; !pool.full() && search.waiting() > 0; ++next) {
      started.emplace(next, search.next().value());
      pool.start({.seed = next});
    }
    for (fuzz::Ending& ending : pool.wait(100)) {
      if (ending.was_killed()) {
        proof.code = commands::kInternalError;
        proof.message = "signal 9 (SIGKILL) has ended a run twice, perhaps for lack of memory";
        return false;
      }
      ended.emplace(ending.task.seed, std::move(ending.result));
    }
    if (how_.stops(proof)) {
      return false;
    }
    for (; ended.contains(done); ended.erase(done++)) {
      OrderRun made{.schedule = std::move(started.extract(done).mapped())};
      if (const std::optional<fuzz::Result>& result = ended.at(done); !result) {
        made.failing = recipe_for(order, made.schedule);
      } else {
        traces::add(proof.blind_spots, result->blind_spots);
        made.record = orders::record_from_text(result->more);
        made.failing = result->trace.empty() ? made.failing : system_.parse(result->trace);
      }
      line.clear();
      if (!take(made)) {
        return true;
      }
      search.learn(made.schedule, made.record.turns);
    }
    line.show(done, next + search.waiting(), fmt::format("{} orders", done));
  }
  return true;
}

}  // namespace trial
