#include "properties/engine/search/orders/every_order.h"

#include <algorithm>

#include "properties/engine/observed/targets.h"
#include "properties/engine/search/orders/duplication.h"
#include "properties/engine/search/orders/group_search.h"
#include "properties/engine/search/orders/groups.h"
#include "properties/engine/search/orders/scope.h"
#include "system/text/text.h"

namespace search {
namespace {

constexpr int kMostFirstRuns = 3;

orders::Order order_without_members(const aim::Targets& targets, const OrderBounds& bounds) {
  orders::Order order{.clients = {}, .only = bounds.requests, .splits = true};
  for (const aim::Service& service : targets.services) {
    if (service.is_client || service.is_provider) {
      std::ranges::copy(service.machines,
                        std::back_inserter(service.is_client ? order.clients : order.providers));
    }
  }
  return order;
}

std::string why_no_group(const orders::Record& record, const OrderBounds& bounds) {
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
std::optional<Searched> look_at_requests(OrderSpace& space, orders::Record& first) {
  Proof proof = space.blank;
  proof.bounds = fmt::format("a first run of seed {}, in which the requests pass one at a time",
                             space.how.seed);
  proof.bounds_json = {{"seed", space.how.seed}};
  OrderRun seen;
  const auto take = [&seen](OrderRun& run) {
    seen = std::move(run);
    return false;
  };
  // A run shows which jobs matter, and the next one lets those pass like requests.
  for (int tried = 1;; ++tried) {
    if (!space.make_runs(space.order, {}, proof, take)) {
      return Searched{.proof = proof};
    }
    if (seen.failing) {
      return Searched{
          .proof = proof,
          .counterexample = space.counterexample(*seen.failing, "without any race", proof)};
    }
    std::set<std::string> jobs = seen.record.job_operations;
    jobs.insert(space.order.jobs.begin(), space.order.jobs.end());
    if (jobs.size() == space.order.jobs.size() || tried == kMostFirstRuns) {
      break;
    }
    space.order.jobs.assign(jobs.begin(), jobs.end());
  }
  std::erase_if(seen.record.groups, [&](const orders::AlikeGroups& alike) {
    return alike.front().repetition && !duplication_in(alike.front(), space.targets());
  });
  first = seen.record;
  const std::vector<orders::AlikeGroups>& groups = first.groups;
  space.steering.schema = orders::schema_in(seen.record.schema_facts);
  if (groups.size() > orders::kMostGroups) {
    throw faults::InputError(fmt::format(
        "--only orders: expected at most {} groups of requests; choose some with --requests",
        orders::kMostGroups));
  }
  if (!groups.empty() && first.requests > 0) {
    return std::nullopt;
  }
  seen.record.gaps.insert(why_no_group(seen.record, space.how.orders));
  mark_incomplete(proof, seen.record.gaps);
  return Searched{.proof = proof};
}

Proof proof_of_background(const OrderSpace& space, const std::set<std::string>& writes) {
  Proof proof = space.blank;
  proof.bounds = fmt::format("jobs and work after an answer; seed {}", space.how.seed);
  proof.bounds_json = {{"seed", space.how.seed}, {"writes", writes}};
  mark_incomplete(proof, {fmt::format("these writes conflict with other calls, and were not "
                                      "reordered: {}",
                                      fmt::join(writes, "; "))});
  return proof;
}

Searched search_one_of(const OrderSpace& space, const orders::AlikeGroups& alike) {
  const auto far_apart = std::ranges::find_if(
      alike, [&](const orders::Group& it) { return it.span_ms > space.steering.longest_hold_ms; });
  std::optional<Searched> skipped;
  for (auto group = alike.begin(); group != far_apart; ++group) {
    Searched searched = search_group(space, *group, Depth::complete);
    if (!searched.proof.is_skipped) {
      name_alike_groups(searched.proof, {std::next(group), alike.end()});
      return searched;
    }
    if (!skipped) {
      skipped = std::move(searched);
    }
  }
  if (skipped && far_apart == alike.end()) {
    return std::move(*skipped);
  }
  Proof proof = space.blank;
  name_requests(proof, *far_apart, space.how);
  const auto count = alike.end() - far_apart;
  mark_incomplete(proof, {fmt::format("{} pair{} like this could not be tried, because more than "
                                      "`longest_hold` lies between the requests; raise it, or "
                                      "choose others with --requests",
                                      count, count == 1 ? "" : "s")});
  return {.proof = proof};
}

// One group of long requests can take hours, and must not hide a simple race in a later one.
std::optional<Searched> simple_race_in(const OrderSpace& space,
                                       const std::vector<orders::AlikeGroups>& groups) {
  const auto is_long = [](const orders::AlikeGroups& it) { return it.front().has_long_request; };
  if (groups.size() < 2 || std::ranges::none_of(groups, is_long)) {
    return std::nullopt;
  }
  for (const orders::AlikeGroups& alike : groups) {
    if (alike.front().span_ms > space.steering.longest_hold_ms) {
      continue;
    }
    Searched searched = search_group(space, alike.front(), Depth::one_preemption);
    if (searched.counterexample) {
      return searched;
    }
    if (space.how.stops(searched.proof)) {
      break;
    }
  }
  return std::nullopt;
}

// Duplicates alone prove nothing about two requests. Neither do jobs, if requests conflict with
// each other. The search of the last group says so.
class Meetings {
 public:
  // `is_shard`: two requests may meet in another one.
  Meetings(const std::vector<orders::AlikeGroups>& groups, bool is_shard) : left_(groups.size()) {
    const auto has_job = [](const orders::AlikeGroups& it) { return it.front().has_job; };
    const auto has_two = [](const orders::AlikeGroups& it) { return is_of_requests(it.front()); };
    is_enough_ =
        is_shard || (std::ranges::any_of(groups, has_job) && std::ranges::none_of(groups, has_two));
  }

  void add(const orders::Group& group, Searched& searched) {
    if (!searched.proof.is_skipped) {
      has_any_met_ = true;
      is_enough_ = is_enough_ || is_of_requests(group);
    }
    if (--left_ == 0 && has_any_met_ && !is_enough_ && searched.holds()) {
      searched.proof.is_skipped = false;
      mark_incomplete(searched.proof, {"no order fails, but no two different requests meet"});
    }
  }

 private:
  static bool is_of_requests(const orders::Group& group) {
    return !group.has_job && !group.repetition;
  }

  std::size_t left_;  // groups
  bool has_any_met_ = false;
  bool is_enough_ = false;
};

}  // namespace

std::vector<std::function<Searched()>> searches_of_orders(const runs::System& system,
                                                          const Proving& how,
                                                          const runs::FaultSpace& space) {
  const aim::Targets& targets = system.about.aiming->scenes.front();
  const bool has_rows = how.orders.reduction == Reduction::rows;
  const orders::Steering steering{.grain = has_rows ? calls::Grain::rows : calls::Grain::tables,
                                  .at_once = how.orders.at_once,
                                  .groups_need_conflicts = how.orders.reduction != Reduction::none,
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
  orders::Record seen;
  if (const std::optional<Searched> first = look_at_requests(*shared, seen)) {
    return {[searched = *first] { return searched; }};
  }
  std::vector<orders::AlikeGroups> groups;
  for (std::size_t i = how.shard.index; i < seen.groups.size(); i += how.shard.count) {
    groups.push_back(seen.groups[i]);
  }
  if (const std::optional<Searched> simple = simple_race_in(*shared, groups)) {
    return {[searched = *simple] { return searched; }};
  }
  std::vector<std::function<Searched()>> searches;
  const auto meetings = std::make_shared<Meetings>(groups, how.shard.count > 1);
  searches.reserve(groups.size() + 1);
  for (const orders::AlikeGroups& alike : groups) {
    searches.emplace_back([shared, meetings, alike] {
      Searched searched = search_one_of(*shared, alike);
      meetings->add(alike.front(), searched);
      return searched;
    });
  }
  if (!seen.background_writes.empty() && how.shard.index == 0) {
    searches.emplace_back([shared, writes = seen.background_writes] {
      return Searched{.proof = proof_of_background(*shared, writes)};
    });
  }
  return searches;
}

}  // namespace search
