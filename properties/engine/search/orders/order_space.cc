#include "properties/engine/search/orders/order_space.h"

#include "system/text/text.h"

namespace search {

namespace {

bool search_orders(const OrderSpace& space, OrderSearch::Options options, Proof& proof,
                   const std::function<bool(OrderRun&)>& take) {
  const Proving& how = space.how;
  const Progress progress = how.begin_progress();
  options.jobs = how.jobs == 0 ? terminal::processors() : how.jobs;
  OrderSearch search(space.system, std::move(options), [&](OrderRun& made) {
    traces::add(proof.blind_spots, made.blind_spots);
    return take(made);
  });
  bool is_stopped = false;
  const auto go_on = [&] {
    progress(search.done(), search.known(), fmt::format("{} orders", search.done()));
    is_stopped = search.done() < search.known() && how.stops(proof);
    return !is_stopped;
  };
  runs::Queue queue(space.system, {.jobs = how.jobs, .interrupted = {}});
  run(search, queue, {.go_on = go_on});
  if (search.has_lost_a_run()) {
    proof.code = input::kInternalError;
    proof.message = "signal 9 (SIGKILL) has ended a run twice, perhaps for lack of memory";
  }
  return !is_stopped && !search.has_lost_a_run();
}

}  // namespace

bool OrderSpace::make_runs(const orders::Order& of_group,
                           const exhaustive::Interleavings::Options& options, Proof& proof,
                           const std::function<bool(OrderRun&)>& take) const {
  return search_orders(
      *this, {.recipe = recipe, .order = of_group, .steering = steering, .interleavings = options},
      proof, take);
}

bool OrderSpace::make_runs(const std::vector<orders::Order>& listed, Proof& proof,
                           const std::function<bool(OrderRun&)>& take) const {
  return listed.empty() ||
         search_orders(*this,
                       {.recipe = recipe, .order = {}, .steering = steering, .listed = listed},
                       proof, take);
}

orders::Record OrderSpace::record_of(traces::Trace with_turns) const {
  Listed once({runs::Replay{.trace = std::move(with_turns), .steering = steering}});
  runs::Queue queue(system, {.jobs = 1, .interrupted = {}});
  orders::Record record;
  const auto keep_record = [&record](const runs::Run& made) {
    record = made.order.value_or(orders::Record());
    return true;
  };
  run(once, queue, {.on_run = keep_record});
  return record;
}

Counterexample OrderSpace::counterexample(traces::Trace failing, std::string when,
                                          const Proof& proof) const {
  return {.recipe = std::move(failing),
          .when = std::move(when),
          .kind = system.about.scenarios.front().name + "-order",
          .bounds = proof.bounds};
}

void mark_incomplete(Proof& proof, const std::set<std::string>& reasons) {
  proof.code = input::kInconclusive;
  proof.message = fmt::format("{}", fmt::join(reasons, "; "));
}

}  // namespace search
