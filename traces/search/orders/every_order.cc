#include "traces/search/orders/every_order.h"

#include <algorithm>

#include "traces/search/aimed/targets.h"
#include "traces/search/faults/call_census.h"
#include "traces/search/faults/every_fault.h"
#include "traces/search/orders/groups.h"
#include "traces/search/orders/order_search.h"
#include "traces/search/orders/scope.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"

namespace search {
namespace {

using commands::Proof;

// The later members may come later than in the run that has shown them.
constexpr std::int64_t kWaitBeyondSpan_ms = 1000;

// What the searches of one command share.
struct OrderSpace {
  const runs::System& system;
  const commands::Proving& how;
  traces::Trace recipe;
  orders::Steering steering;
  orders::Order order;  // without members
  Proof blank;          // with the title and the scope

  // Gives `take` each run, until it returns false or all are made. False: the search has been
  // stopped, and `proof` says why.
  bool make_runs(const orders::Order& of_group, const exhaustive::Interleavings::Options& options,
                 Proof& proof, const std::function<bool(OrderRun&)>& take) const {
    terminal::ProgressLine line(how.is_quiet);
    OrderSearch search(
        {.recipe = recipe, .order = of_group, .steering = steering, .interleavings = options},
        [&](OrderRun& made) {
          traces::add(proof.blind_spots, made.blind_spots);
          return take(made);
        });
    bool is_stopped = false;
    const auto go_on = [&] {
      line.show(search.done(), search.known(), fmt::format("{} orders", search.done()));
      is_stopped = search.done() < search.known() && how.stops(proof);
      return !is_stopped;
    };
    runs::Queue queue(system, {.jobs = how.jobs, .interrupted = {}});
    run(search, queue, {.go_on = go_on});
    line.clear();
    if (search.has_lost_a_run()) {
      proof.code = commands::kInternalError;
      proof.message = "signal 9 (SIGKILL) has ended a run twice, perhaps for lack of memory";
    }
    return !is_stopped && !search.has_lost_a_run();
  }

  Counterexample counterexample(traces::Trace failing, std::string when, const Proof& proof) const {
    return {.recipe = std::move(failing),
            .when = std::move(when),
            .kind = system.scenarios.front() + "-order",
            .bounds = proof.bounds};
  }
};

void mark_incomplete(Proof& proof, const std::set<std::string>& reasons) {
  proof.code = commands::kInternalError;
  proof.message = fmt::format("{}", fmt::join(reasons, "; "));
}

class GroupSearch {
 public:
  GroupSearch(const OrderSpace& space, const orders::Group& group)
      : space_(space), bounds_(space.how.orders), order_(space.order), proof_(space.blank) {
    order_.members = group.members;
    order_.wait_ms = group.span_ms + kWaitBeyondSpan_ms;
    name_requests(proof_, group.names, space.how);
  }

  GroupSearch(const OrderSpace& space, orders::Order order, Proof proof)
      : space_(space),
        bounds_(space.how.orders),
        order_(std::move(order)),
        proof_(std::move(proof)) {}

  Searched result() {
    const terminal::ProgressLine clock(true);
    const bool is_whole = space_.make_runs(order_, options_for(bounds_.most_preemptions), proof_,
                                           std::bind_front(&GroupSearch::take, this));
    if (!changed_operations_.empty()) {
      orders::Order order = order_;
      order.whole.insert(order.whole.end(), changed_operations_.begin(), changed_operations_.end());
      return GroupSearch(space_, order, proof_).result();
    }
    if (proof_.is_skipped) {
      return {.proof = proof_};
    }
    proof_.counts = {{"orders", complete_.size()},
                     {"redundant runs", redundant_},
                     {"most steps", most_steps_},
                     {"final states", final_states_.size()}};
    proof_.final_states.assign(final_states_.begin(), final_states_.end());
    if (failed_) {
      report_shortest_failure();
    } else if (is_whole && proof_.code == commands::kHolds && bounds_.has_faults) {
      try_faults();
    }
    if (proof_.code == commands::kHolds && !counterexample_ && !gaps_.empty()) {
      mark_incomplete(proof_, gaps_);
    }
    if (has_background_calls_) {
      proof_.scope.left_out.emplace_back(
          "other orders of the calls that background jobs made meanwhile");
    }
    proof_.wall_s = clock.elapsed_s();
    return {.proof = proof_, .counterexample = counterexample_};
  }

 private:
  struct Complete {
    std::vector<std::size_t> turns;
    std::int64_t from_ms = 0;
    std::int64_t until_ms = 0;
  };

  exhaustive::Interleavings::Options options_for(std::optional<std::size_t> preemptions) const {
    return {.reduces = bounds_.reduction != commands::Reduction::none,
            .most_preemptions = preemptions};
  }

  bool take(OrderRun& run) {
    const orders::Record& record = run.record;
    if (!record.changed_operations.empty()) {
      changed_operations_ = record.changed_operations;
      return false;
    }
    std::vector<std::size_t> turns;
    std::ranges::transform(record.turns, std::back_inserter(turns), &exhaustive::Turn::process);
    const bool have_all_come = !record.names.empty() && std::ranges::count(record.names, "") == 0;
    if (run.schedule.turns.empty() && have_all_come) {
      name_requests(proof_, record.names, space_.how);
    }
    if (run.failing) {
      complete_.push_back({turns});
      most_steps_ = std::max(most_steps_, turns.size());
      final_states_.insert(record.final_state);
      failed_ = std::move(run);
      return false;
    }
    if (run.schedule.turns.empty() && !have_all_come) {
      proof_.is_skipped = true;
      proof_.message =
          "they are never under way together: one is sent only when another is answered";
      return false;
    }
    if (std::ranges::mismatch(run.schedule.turns, turns).in1 != run.schedule.turns.end()) {
      proof_.code = commands::kNonDeterminism;
      proof_.message = "two runs with the same first steps differ";
      return false;
    }
    gaps_.insert(record.gaps.begin(), record.gaps.end());
    has_background_calls_ = has_background_calls_ || record.background_calls > 0;
    most_steps_ = std::max(most_steps_, turns.size());
    if (record.is_redundant) {
      ++redundant_;
    } else {
      final_states_.insert(record.final_state);
      complete_.push_back({std::move(turns), record.from_ms, record.until_ms});
    }
    return true;
  }

  // Searches again with each smaller bound on preemptions.
  void report_shortest_failure() {
    OrderRun best = std::move(failed_).value();
    Proof shortening;
    for (std::size_t bound = 0; bound < exhaustive::preemptions_in(best.record.turns); ++bound) {
      space_.make_runs(order_, options_for(bound), shortening, [&best](OrderRun& run) {
        const bool fails = run.failing.has_value();
        if (fails) {
          best = std::move(run);
        }
        return !fails;
      });
    }
    const std::size_t count = exhaustive::preemptions_in(best.record.turns);
    const std::string when =
        fmt::format("in an order with {} preemption{}{}", count, count == 1 ? "" : "s",
                    shortening.code == commands::kHolds ? "" : " (not all with fewer were tried)");
    counterexample_ = space_.counterexample(
        best.failing.value(), best.record.turns.empty() ? "in some order" : when, proof_);
  }

  commands::FaultSpace fault_space_of(const Complete& complete) const {
    orders::Order order = order_;
    order.turns = complete.turns;
    commands::FaultSpace faults;
    faults.recipe = with_order(space_.recipe, order);
    faults.bounds = fmt::format("{}, turns {}", proof_.bounds, fmt::join(order.turns, ""));
    faults.bounds_json = faults::Json::object();
    const auto targets = std::make_shared<aim::Targets>(space_.system.aiming->scenes.front());
    faults.calls = calls_of(space_.system, targets, targets);
    return faults;
  }

  void try_faults() {
    std::uint64_t runs = 0;
    for (const Complete& complete : complete_) {
      commands::Proving how = space_.how;
      how.shard = {};
      how.from_ms = complete.from_ms;
      how.until_ms = complete.until_ms;
      const Searched tried = every_fault(space_.system, fault_space_of(complete), how);
      runs += tried.proof.counts.empty() ? 0 : tried.proof.counts.front().second;
      traces::add(proof_.blind_spots, tried.proof.blind_spots);
      if (!tried.holds()) {
        proof_.code = tried.proof.code;
        proof_.message = tried.proof.message;
        counterexample_ = tried.counterexample;
        break;
      }
    }
    proof_.counts.emplace_back("runs with a fault", runs);
  }

  const OrderSpace& space_;
  const commands::OrderBounds& bounds_;
  orders::Order order_;
  Proof proof_;
  std::optional<Counterexample> counterexample_;
  std::vector<Complete> complete_;
  std::optional<OrderRun> failed_;
  std::set<std::string> final_states_;
  std::set<std::string> gaps_;
  std::set<std::string> changed_operations_;
  std::size_t redundant_ = 0;
  std::size_t most_steps_ = 0;
  bool has_background_calls_ = false;
};

orders::Order order_without_members(const aim::Targets& targets,
                                    const commands::OrderBounds& bounds) {
  orders::Order order{.clients = {}, .only = bounds.requests, .splits = true};
  for (const aim::Service& service : targets.services) {
    if (service.is_client || service.is_provider) {
      std::ranges::copy(service.machines,
                        std::back_inserter(service.is_client ? order.clients : order.providers));
    }
  }
  return order;
}

std::string why_no_group(const orders::Record& record, const commands::OrderBounds& bounds) {
  if (record.first_operation.empty()) {
    return "no service with the role client sends a request";
  }
  if (record.requests >= bounds.at_once) {
    return fmt::format("among the {} requests, no {} have calls that conflict", record.requests,
                       bounds.at_once);
  }
  const std::string too_few =
      fmt::format("expected at least {} requests, got {}", bounds.at_once, record.requests);
  return bounds.requests.empty()
             ? too_few
             : fmt::format("{}; a pattern of --requests must match a whole operation, such as '{}'",
                           too_few, record.first_operation);
}

// Gives `space` its schema. Null: it has nothing to add to the searches of the groups.
std::optional<Searched> look_at_requests(OrderSpace& space, std::vector<orders::Group>& groups) {
  Proof proof = space.blank;
  proof.bounds = fmt::format("a first run of seed {}, in which the requests pass one at a time",
                             space.how.seed);
  proof.bounds_json = {{"seed", space.how.seed}};
  OrderRun seen;
  const auto take = [&seen](OrderRun& run) {
    seen = std::move(run);
    return false;
  };
  if (!space.make_runs(space.order, {}, proof, take)) {
    return Searched{.proof = proof};
  }
  if (seen.failing) {
    return Searched{
        .proof = proof,
        .counterexample = space.counterexample(*seen.failing, "without any race", proof)};
  }
  groups = std::move(seen.record.groups);
  space.steering.schema = orders::schema_in(seen.record.schema_facts);
  if (groups.size() > orders::kMostGroups) {
    throw faults::InputError(fmt::format(
        "--only orders: expected at most {} groups of requests; choose some with --requests",
        orders::kMostGroups));
  }
  if (!groups.empty()) {
    return std::nullopt;
  }
  seen.record.gaps.insert(why_no_group(seen.record, space.how.orders));
  mark_incomplete(proof, seen.record.gaps);
  return Searched{.proof = proof};
}

}  // namespace

std::vector<std::function<Searched()>> searches_of_orders(const runs::System& system,
                                                          const commands::Proving& how,
                                                          const commands::FaultSpace& space) {
  const aim::Targets& targets = system.aiming->scenes.front();
  const bool has_rows = how.orders.reduction == commands::Reduction::rows;
  const orders::Steering steering{
      .grain = has_rows ? calls::Grain::rows : calls::Grain::tables,
      .at_once = how.orders.at_once,
      .groups_need_conflicts = how.orders.reduction != commands::Reduction::none,
      .longest_hold_ms = targets.longest_hold.count()};
  const auto shared = std::make_shared<OrderSpace>(
      OrderSpace{.system = system,
                 .how = how,
                 .recipe = space.recipe,
                 .steering = steering,
                 .order = order_without_members(targets, how.orders),
                 .blank = {.title = "every order of concurrent requests",
                           .bounds = "",
                           .scope = scope_of_orders(space.scope.checked, how.orders)}});
  std::vector<orders::Group> groups;
  if (const std::optional<Searched> first = look_at_requests(*shared, groups)) {
    return {[searched = *first] { return searched; }};
  }
  std::vector<std::function<Searched()>> searches;
  for (std::size_t i = how.shard.index; i < groups.size(); i += how.shard.count) {
    searches.emplace_back(
        [shared, group = groups[i]] { return GroupSearch(*shared, group).result(); });
  }
  return searches;
}

}  // namespace search
