#include "traces/commands/prove/plan.h"

#include "properties/engine/search/faults/call_census.h"
#include "properties/engine/search/orders/every_order.h"
#include "system/input/format.h"
#include "traces/commands/prove/counterexample.h"

namespace commands {
namespace {

std::shared_ptr<const aim::Targets> only_payments(aim::Targets targets) {
  targets.demotion = [](const aim::Service&, const aim::Service& callee, const aim::SeenSite&) {
    return callee.is_provider ? std::optional(0) : std::nullopt;
  };
  return std::make_shared<aim::Targets>(std::move(targets));
}

// Each begins with the run in which the aimed search sees its call sites.
std::vector<runs::FaultSpace> spaces_of_scenes(const runs::System& system,
                                               const search::Proving& how) {
  std::vector<runs::FaultSpace> spaces;
  for (std::size_t i = 0; system.about.aiming && i < system.about.aiming->scenes.size(); ++i) {
    const aim::Targets& targets = system.about.aiming->scenes[i];
    const fuzz::Task calm{
        .scenario = targets.scenario, .seed = how.seed, .aimed = faults::Plan(), .scene = i};
    const runs::Scope scope = system.fault_space(how.seed).scope;
    const std::string& name =
        targets.scene.empty() ? system.about.scenarios.front().name : targets.scene;
    spaces.push_back(
        {.recipe = drawn_apart(system, calm),
         .bounds = name,
         .bounds_json = {{"scenario", name}},
         .scope = {.checked = scope.checked,
                   .real = scope.real,
                   .modelled = {},
                   .assumed = {},
                   .left_out =
                       {"faults that a machine does not take",
                        "other orders of concurrent requests",
                        "pairs of faults that do not both strike calls to a provider of payments"}},
         .calls = search::calls_of(system, std::make_shared<aim::Targets>(targets),
                                   only_payments(targets))});
  }
  return spaces;
}

std::vector<runs::FaultSpace> fault_spaces_of(const runs::System& system,
                                              const search::Proving& how) {
  if (how.faults == 0 || how.only == "orders") {
    return {};
  }
  return how.only == "calls" ? spaces_of_scenes(system, how)
                             : std::vector{system.fault_space(how.seed)};
}

}  // namespace

search::ProofPlan plan_of_faults(const runs::System& system, const search::Proving& how) {
  const bool can_aim = system.about.aiming != nullptr;
  if (how.only == "orders" || (how.only == "calls" && !can_aim)) {
    throw faults::InputError(
        fmt::format("--only: expected {}, because this system has no search of {}",
                    can_aim ? "faults or calls" : "faults", how.only));
  }
  return {.fault_spaces = fault_spaces_of(system, how)};
}

search::ProofPlan plan_of_requests_and_faults(const runs::System& system,
                                              const search::Proving& how) {
  search::ProofPlan plan{.fault_spaces = fault_spaces_of(system, how)};
  if (!how.includes("orders")) {
    return plan;
  }
  for (auto& group : search::searches_of_orders(system, how, system.fault_space(how.seed))) {
    plan.interleavings.emplace_back([&system, &how, group = std::move(group)] {
      return with_counterexample(system, how, group());
    });
  }
  return plan;
}

}  // namespace commands
