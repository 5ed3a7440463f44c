#include "properties/engine/search/orders/group_search.h"

#include <algorithm>
#include <utility>

#include "properties/engine/observed/targets.h"
#include "properties/engine/search/faults/call_census.h"
#include "properties/engine/search/faults/every_fault.h"
#include "properties/engine/search/orders/duplication.h"
#include "properties/engine/search/orders/final_states.h"
#include "properties/engine/search/orders/reduction_check.h"
#include "properties/engine/search/orders/scope.h"
#include "properties/engine/search/orders/slow_calls.h"
#include "system/text/text.h"

namespace search {
namespace {

// The later members may come later than in the run that has shown them.
constexpr std::int64_t kWaitBeyondSpan_ms = 1000;
// A program may round the end of a lease to whole seconds.
constexpr std::int64_t kBeyondLease_ms = 1000;
constexpr std::int64_t kBeyondDeadlockTimeout_ms = 1200;  // at its default

std::vector<std::size_t> turns_of(const orders::Record& record) {
  std::vector<std::size_t> turns;
  std::ranges::transform(record.turns, std::back_inserter(turns), &exhaustive::Turn::process);
  return turns;
}

class GroupSearch {
 public:
  // `whole`: as in orders::Order.
  GroupSearch(const OrderSpace& space, const orders::Group& group, std::vector<std::string> whole)
      : space_(space),
        bounds_(space.how.orders),
        group_(group),
        order_(space.order),
        proof_(space.blank) {
    order_.members = group.members;
    order_.wait_ms = group.span_ms + kWaitBeyondSpan_ms;
    order_.whole = std::move(whole);
    name_requests(proof_, group, space.how);
    if (const std::optional<faults::Fault> fault = duplication_in(group, space.targets())) {
      faults::insert(space_.recipe.plan, *fault);
    }
    for (const orders::Lease& lease : group.leases) {
      add_pause_for(lease);
    }
  }

  // Not empty: the result means nothing, as for orders::Record::changed_operations.
  const std::set<std::string>& changed_operations() const { return changed_operations_; }

  Searched result(Depth depth) {
    const bool is_whole =
        depth == Depth::complete ? search_and_check() : search(at_most_one_preemption());
    if (proof_.is_skipped || !changed_operations_.empty()) {
      return {.proof = proof_};
    }
    proof_.counts = {{"orders", reduced_.complete.size()},
                     {"redundant runs", reduced_.redundant},
                     {"most steps", most_steps_},
                     {"final states", printed_states_.size()}};
    if (check_.runs() > 0) {
      proof_.counts.emplace_back("runs without reduction", check_.runs());
    }
    if (slow_runs_ > 0) {
      proof_.counts.emplace_back("runs with a slow call", slow_runs_);
    }
    proof_.final_states.assign(printed_states_.begin(), printed_states_.end());
    if (failed_) {
      report_shortest_failure(*failed_);
    } else if (is_whole && depth == Depth::complete && bounds_.has_faults && !group_.repetition) {
      try_faults();
    }
    if (proof_.code == input::kHolds && !counterexample_ && !gaps_.empty()) {
      mark_incomplete(proof_, gaps_);
    }
    findings_.conflicting = space_.steering.conflicting_operations;
    add_findings(proof_.scope, findings_);
    return {.proof = proof_, .counterexample = counterexample_};
  }

 private:
  struct Complete {
    std::vector<std::size_t> turns;
    std::int64_t from_ms = 0;
    std::int64_t until_ms = 0;
  };
  // Of the latest search with reduction.
  struct Reduced {
    std::vector<Complete> complete;
    std::size_t redundant = 0;
    std::set<std::size_t> states;
    orders::SlowCalls slow_calls;  // in the first order with each state
  };

  void add_pause_for(const orders::Lease& lease) {
    const std::int64_t pause_ms = lease.lasts_ms + kBeyondLease_ms;
    const bool is_allowed = order_.wait_ms + pause_ms <= space_.steering.longest_hold_ms;
    (is_allowed ? findings_.expiring : findings_.lasting).push_back(lease);
    if (is_allowed) {
      findings_.pause_ms = order_.pause_ms = std::max(order_.pause_ms, pause_ms);
      add_touches(space_.steering.leased_data,
                  lease.is_deadline ? calls::Footprint{calls::Touch()} : lease.data);
    }
  }

  exhaustive::Interleavings::Options options_for(std::optional<std::size_t> preemptions) const {
    return {.reduces = bounds_.reduction != Reduction::none, .most_preemptions = preemptions};
  }

  std::size_t at_most_one_preemption() const {
    return std::min<std::size_t>(bounds_.most_preemptions.value_or(1), 1);
  }

  // Returns whether all runs were made, and have passed.
  bool make_runs(const orders::Order& order, const exhaustive::Interleavings::Options& options,
                 const std::function<void(const orders::Record&)>& take) {
    bool have_passed = true;
    const auto look_and_take = [&](OrderRun& run) {
      have_passed = look_at(run);
      if (have_passed || failed_) {
        take(run.record);
      }
      return have_passed;
    };
    return space_.make_runs(order, options, proof_, look_and_take) && have_passed;
  }

  bool search(std::optional<std::size_t> most_preemptions) {
    reduced_ = {};
    return make_runs(order_, options_for(most_preemptions), [this](const orders::Record& record) {
      if (record.is_redundant && !failed_) {
        ++reduced_.redundant;
        return;
      }
      reduced_.complete.push_back({turns_of(record), record.from_ms, record.until_ms});
      if (reduced_.states.insert(states_.number_of(record)).second) {
        reduced_.slow_calls.add(order_, record);
      }
    });
  }

  // PostgreSQL looks for a deadlock once, when a statement has waited for `deadlock_timeout`. So
  // the first to wait is the victim, unless that much time passes before the other closes the
  // cycle.
  bool search_with_each_victim() {
    calls::Footprint& timed = space_.steering.leased_data;
    while (search(bounds_.most_preemptions)) {
      const std::size_t known = timed.size();
      add_touches(timed, deadlocked_data_);
      if (timed.size() == known) {
        return true;
      }
      findings_.pause_ms = order_.pause_ms = std::max(order_.pause_ms, kBeyondDeadlockTimeout_ms);
      findings_.has_deadlock = true;
    }
    return false;
  }

  // These runs are no part of the reduction, so only a failure counts.
  bool try_slow_calls() {
    const auto passes = [this](OrderRun& run) {
      ++slow_runs_;
      if (run.failing) {
        failed_ = std::move(run);
      }
      return !failed_;
    };
    return space_.make_runs(reduced_.slow_calls.orders(), proof_, passes) && !failed_;
  }

  // The final states of runs with gaps are not worth comparing.
  bool search_and_check() {
    if (!search_with_each_victim() || !try_slow_calls()) {
      return false;
    }
    if (bounds_.reduction == Reduction::none) {
      return true;
    }
    const auto add_to_check = [this](const orders::Record& record) {
      check_.add(record, states_.number_of(record));
    };
    orders::Order without_pause = order_;
    without_pause.pause_ms = 0;
    findings_.has_joined_steps = group_.has_long_request && at_most_one_preemption() > 0;
    bool is_whole = make_runs(without_pause,
                              {.reduces = false,
                               .most_preemptions = at_most_one_preemption(),
                               .joins_private_turns = group_.has_long_request},
                              add_to_check);
    std::set<std::string>& conflicting = space_.steering.conflicting_operations;
    while (is_whole && gaps_.empty() && check_.has_state_beyond(reduced_.states)) {
      const std::set<std::string> suspects = check_.suspects(reduced_.states, conflicting);
      if (suspects.empty()) {
        gaps_.insert("an order has a final state that the search misses for no known reason");
        break;
      }
      conflicting.insert(suspects.begin(), suspects.end());
      is_whole = search_with_each_victim();
    }
    return is_whole;
  }

  // Returns whether the search goes on.
  bool look_at(const OrderRun& run) {
    const orders::Record& record = run.record;
    changed_operations_ = record.changed_operations;
    if (!changed_operations_.empty()) {
      return false;
    }
    const bool have_all_come = !record.names.empty() && std::ranges::count(record.names, "") == 0;
    if (run.schedule.turns.empty() && have_all_come) {
      orders::Group named = group_;
      std::copy_n(record.names.begin(), record.names.size() - (group_.repetition ? 1 : 0),
                  named.names.begin());
      name_requests(proof_, named, space_.how);
    }
    if (run.failing) {
      failed_ = run;
    } else if (run.schedule.turns.empty() && !have_all_come) {
      proof_.is_skipped = true;
      proof_.message =
          "they are never under way together: one is sent only when another is answered";
      return false;
    } else if (const std::vector<std::size_t> turns = turns_of(record);
               std::ranges::mismatch(run.schedule.turns, turns).in1 != run.schedule.turns.end()) {
      proof_.code = input::kNonDeterminism;
      proof_.message = "two runs with the same first steps differ";
      return false;
    }
    gaps_.insert(record.gaps.begin(), record.gaps.end());
    findings_.with_stored_code.insert(record.with_stored_code.begin(),
                                      record.with_stored_code.end());
    findings_.has_background_calls |= record.background_calls > 0;
    add_touches(deadlocked_data_, record.deadlocked_data);
    findings_.has_parallel_calls |= !record.parallel_turns.empty();
    findings_.lacks_catalog |= record.lacks_catalog;
    most_steps_ = std::max(most_steps_, record.turns.size());
    if (!record.is_redundant || run.failing) {
      printed_states_.insert(record.final_state);
    }
    return !run.failing;
  }

  // Searches again with each smaller bound on preemptions.
  void report_shortest_failure(OrderRun best) {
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
    const bool has_slow_call =
        best.failing.value().scenario.at(orders::kOrderMember).contains("slow_turn");
    const std::string when =
        fmt::format("in an order with {} preemption{}{}{}", count, count == 1 ? "" : "s",
                    has_slow_call ? " and a slow call" : "",
                    shortening.code == input::kHolds ? "" : " (not all with fewer were tried)");
    counterexample_ = space_.counterexample(
        best.failing.value(), best.record.turns.empty() ? "in some order" : when, proof_);
  }

  runs::FaultSpace fault_space_of(const Complete& complete) const {
    orders::Order order = order_;
    order.turns = complete.turns;
    runs::FaultSpace faults;
    faults.recipe = with_order(space_.recipe, order);
    faults.bounds = fmt::format("{}, turns {}", proof_.bounds, fmt::join(order.turns, ""));
    faults.bounds_json = faults::Json::object();
    const auto targets = std::make_shared<aim::Targets>(space_.targets());
    faults.calls = calls_of(space_.system, targets, targets);
    return faults;
  }

  void try_faults() {
    std::uint64_t runs = 0;
    for (const Complete& complete : reduced_.complete) {
      Proving how = space_.how;
      how.shard = {};
      how.from_ms = complete.from_ms;
      how.until_ms = complete.until_ms;
      const Searched tried = every_fault(space_.system, fault_space_of(complete), how);
      runs += tried.proof.counts.empty() ? 0 : tried.proof.counts.front().second;
      traces::add(proof_.blind_spots, tried.proof.blind_spots);
      if (tried.counterexample) {
        changed_operations_ = space_.record_of(tried.counterexample->recipe).changed_operations;
      }
      if (!tried.holds()) {
        proof_.code = tried.proof.code;
        proof_.message = tried.proof.message;
        counterexample_ = tried.counterexample;
        break;
      }
    }
    proof_.counts.emplace_back("runs with a fault", runs);
  }

  OrderSpace space_;  // a copy, whose steering grows
  const OrderBounds& bounds_;
  const orders::Group& group_;
  orders::Order order_;
  Proof proof_;
  Reduced reduced_;
  orders::ReductionCheck check_;
  orders::FinalStates states_;
  std::optional<OrderRun> failed_;
  std::optional<Counterexample> counterexample_;
  // Of all runs.
  std::set<std::string> printed_states_;
  std::set<std::string> gaps_;
  calls::Footprint deadlocked_data_;
  ScopeFindings findings_;
  std::set<std::string> changed_operations_;
  std::size_t most_steps_ = 0;
  std::size_t slow_runs_ = 0;
};

}  // namespace

Searched search_group(const OrderSpace& space, const orders::Group& group, Depth depth) {
  const std::int64_t started_us = terminal::monotonic_us();
  std::vector<std::string> whole;
  while (true) {
    GroupSearch search(space, group, whole);
    Searched searched = search.result(depth);
    if (search.changed_operations().empty()) {
      searched.proof.wall_s =
          searched.proof.is_skipped ? 0 : traces::seconds(terminal::monotonic_us() - started_us);
      return searched;
    }
    std::ranges::copy(search.changed_operations(), std::back_inserter(whole));
  }
}

}  // namespace search
