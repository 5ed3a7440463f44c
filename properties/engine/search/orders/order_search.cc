#include "properties/engine/search/orders/order_search.h"

#include <algorithm>
#include <utility>

#include "properties/engine/search/faults/disturbed.h"
#include "properties/engine/search/orders/shared_prefixes.h"

namespace search {
namespace {

// A larger batch saves little more, and delays a counterexample.
constexpr std::size_t kMostRunsTogether = 24;
// The end of a job is only known when it has been silent for a second.
constexpr std::int64_t kForJobs_ms = 3000;

}  // namespace

traces::Trace with_order(traces::Trace recipe, const orders::Order& order) {
  recipe.scenario[orders::kOrderMember] = to_json(order);
  const std::int64_t more_ms =
      order.wait_ms + order.pause_ms + (order.jobs.empty() ? 0 : kForJobs_ms);
  return prolonged(std::move(recipe), (more_ms + 999) / 1000);
}

runs::Replay OrderSearch::replay_of(const exhaustive::Schedule& schedule) const {
  orders::Order order = options_.order;
  order.turns = schedule.turns;
  orders::Steering steering = options_.steering;
  steering.live = std::make_shared<orders::LiveSchedule>(orders::LiveSchedule{schedule});
  return {.trace = with_order(options_.recipe, order),
          .how = {.heeds_interrupts = false},
          .steering = std::move(steering),
          .drops_trace_that_holds = true};
}

std::optional<runs::Recipe> OrderSearch::next_listed() {
  if (begun_ == options_.listed.size()) {
    return std::nullopt;
  }
  started_.emplace_back(1);
  return runs::Replay{.trace = with_order(options_.recipe, options_.listed[begun_++]),
                      .how = {.heeds_interrupts = false},
                      .steering = options_.steering,
                      .drops_trace_that_holds = true};
}

// A run with a fault is compared with that of its recipe without it, so it needs its own recipe.
std::optional<runs::Recipe> OrderSearch::next() {
  if (!options_.listed.empty()) {
    return next_listed();
  }
  if (!lost_.empty()) {
    started_.push_back({std::move(lost_.front())});
    lost_.pop_front();
    return replay_of(started_.back().front());
  }
  if (orders_.waiting() == 0) {
    return std::nullopt;
  }
  const bool may_share =
      system_.about.forking != runs::Forking::nothing && options_.recipe.plan.faults.empty();
  const std::size_t share = (orders_.waiting() + options_.jobs - 1) / options_.jobs;
  std::vector<exhaustive::Schedule>& schedules = started_.emplace_back();
  while (schedules.size() < (may_share ? std::min(share, kMostRunsTogether) : 1)) {
    schedules.push_back(orders_.next().value());
    ++begun_;
  }
  runs::Replay first = replay_of(schedules.front());
  if (schedules.size() == 1) {
    return first;
  }
  const auto play = [this, first, schedules] {
    return runs::BatchReport{.texts = play_together(system_, first, schedules)};
  };
  return runs::Batch{.play = play, .watches_its_runs = false};
}

bool OrderSearch::learn(const runs::Run& run) {
  const std::vector<exhaustive::Schedule> schedules = std::move(started_.front());
  started_.pop_front();
  if (schedules.size() == 1) {
    return learn_of_one(schedules.front(), run);
  }
  const std::vector<std::string> texts = run.batch.value_or(runs::BatchReport()).texts;
  // The first run that has not passed is most often a counterexample, so it does not wait.
  bool has_repeated_one = false;
  for (std::size_t i = 0; i < schedules.size(); ++i) {
    std::optional<PassedRun> passed = passed_run_in(i < texts.size() ? texts[i] : "");
    if (!passed && std::exchange(has_repeated_one, true)) {
      lost_.push_back(schedules[i]);
      continue;
    }
    const bool goes_on =
        passed ? take({.schedule = schedules[i],
                       .record = std::move(passed->record),
                       .blind_spots = std::move(passed->blind_spots)})
               : learn_of_one(schedules[i], run_one(system_, replay_of(schedules[i])).value());
    if (!goes_on) {
      return false;
    }
  }
  return true;
}

bool OrderSearch::learn_of_one(const exhaustive::Schedule& schedule, const runs::Run& run) {
  if (run.done.first.was_killed()) {
    has_lost_a_run_ = true;
    return false;
  }
  OrderRun made{.schedule = schedule};
  const std::optional<fuzz::Result>& result = run.done.first.result;
  if (result) {
    made.record = run.order.value();
    made.blind_spots = result->blind_spots;
  }
  if (!result || has_failed(result->outcome, made.record)) {
    made.failing = run.trace.value_or(std::get<runs::Replay>(run.recipe).trace);
  }
  return take(std::move(made));
}

bool OrderSearch::take(OrderRun made) {
  ++done_;
  if (!take_(made)) {
    return false;
  }
  if (options_.listed.empty()) {
    orders_.learn(made.schedule, made.record.turns);
  }
  return true;
}

}  // namespace search
