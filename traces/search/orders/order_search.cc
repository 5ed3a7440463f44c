#include "traces/search/orders/order_search.h"

#include "traces/search/faults/disturbed.h"

namespace search {
namespace {

// A redundant run is ended early, but what has failed until then counts.
bool has_failed(traces::Outcome outcome, const orders::Record& record) {
  const bool is_ended_early = record.is_redundant && outcome == traces::Outcome::interrupted;
  return !is_ended_early && !record.has_held_too_long && record.changed_operations.empty() &&
         outcome != traces::Outcome::holds;
}

}  // namespace

traces::Trace with_order(traces::Trace recipe, const orders::Order& order) {
  recipe.scenario[orders::kOrderMember] = to_json(order);
  return commands::prolonged(std::move(recipe), (order.wait_ms + 999) / 1000);
}

std::optional<runs::Recipe> OrderSearch::next() {
  std::optional<exhaustive::Schedule> schedule = orders_.next();
  if (!schedule) {
    return std::nullopt;
  }
  orders::Order order = options_.order;
  order.turns = schedule->turns;
  orders::Steering steering = options_.steering;
  steering.asleep = schedule->asleep;
  started_.push_back(std::move(*schedule));
  return runs::Replay{.trace = with_order(options_.recipe, order),
                      .how = {.heeds_interrupts = false},
                      .steering = std::move(steering),
                      .drops_trace_that_holds = true};
}

bool OrderSearch::learn(const runs::Run& run) {
  if (run.done.first.was_killed()) {
    has_lost_a_run_ = true;
    return false;
  }
  OrderRun made{.schedule = std::move(started_.front())};
  started_.pop_front();
  ++done_;
  const std::optional<fuzz::Result>& result = run.done.first.result;
  if (result) {
    made.record = run.order.value();
    made.blind_spots = result->blind_spots;
  }
  if (!result || has_failed(result->outcome, made.record)) {
    made.failing = run.trace.value_or(std::get<runs::Replay>(run.recipe).trace);
  }
  if (!take_(made)) {
    return false;
  }
  orders_.learn(made.schedule, made.record.turns);
  return true;
}

}  // namespace search
