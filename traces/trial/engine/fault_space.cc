#include "traces/trial/engine/fault_space.h"

#include <algorithm>

#include "properties/engine/processes/workers.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/trial/engine/boots.h"
#include "traces/trial/engine/scenario.h"

namespace trial {
namespace {

// In a process of its own, because a scene may keep something in static variables.
Json look_at_machines(const Setup& setup, std::uint64_t seed) {
  const auto look = [&] {
    simnet::World world(seed);
    Run run(world);
    const std::unique_ptr<Scene> scene = setup.begin(run);
    Json struck = Json::object();  // by machine: the kinds of faults that it takes
    for (const auto& [name, machine] : run.machines()) {
      struck[name] = Json::array();
      for (const faults::Kind kind : faults::all_kinds()) {
        if (machine.takes(kind)) {
          struck[name].push_back(to_string(kind));
        }
      }
    }
    return traces::dumped({{"scenario", scenario_of(setup, world)}, {"struck", struck}});
  };
  const std::optional<std::string> text = runs::answer_to({.work = look});
  if (!text) {
    throw std::runtime_error("Trial::begin has failed; `run --seed` shows why");
  }
  return Json::parse(*text);
}

}  // namespace

runs::FaultSpace fault_space_of(const Setup& setup, const runs::System& system,
                                std::uint64_t seed) {
  const Json machines = look_at_machines(setup, seed);
  simnet::Random random = simnet::World(seed).stream("steps");
  const std::vector<Step> steps = setup.steps ? setup.steps(random, {}) : std::vector<Step>();
  runs::FaultSpace space;
  space.recipe.made_by = {system.about.name, ""};
  space.recipe.seed = seed;
  space.recipe.scenario = machines.at("scenario");
  std::chrono::milliseconds faults_from = setup.faults_from;
  if (Boots* const boots = setup.boots()) {
    if (const auto boot = boots->boot_of(setup, {.seed = seed})) {
      const Setup fitted = boots->fitted_to_start_up(setup, {.seed = seed});
      faults_from = fitted.faults_from;
      space.recipe.scenario["duration_s"] = fitted.lasts.count();
      space.recipe.scenario[kBootMember] = to_json(*boot);
      prepare_start_up(setup, {.seed = seed});
    }
  }
  space.recipe.workload = workload_of(steps);
  space.bounds =
      fmt::format("{}, {} step{}", setup.name, steps.size(), steps.size() == 1 ? "" : "s");
  space.bounds_json = {{"trial", setup.name}, {"steps", steps.size()}};
  space.scope.checked = {"What the scene reports, and that no process ends by itself."};
  if (std::optional<std::vector<std::string>> checks = system.about.baseline.evidence.checked) {
    checks->insert(checks->begin(), "That no process crashes");
    space.scope.checked = {fmt::format("{}.", fmt::join(*checks, "; "))};
  }
  space.scope.real = {"The programs of the trial's machines."};
  space.allows = [kinds_of_all = setup.kinds, faults_from,
                  struck = machines.at("struck")](const faults::Fault& fault) {
    const Json& kinds = struck.at(fault.hosts.front());
    return (!kinds_of_all || std::ranges::count(*kinds_of_all, fault.kind) != 0) &&
           fault.at_ms >= faults_from.count() &&
           std::find(kinds.begin(), kinds.end(), to_string(fault.kind)) != kinds.end();
  };
  return space;
}

void leave_out_missing_kinds(const Setup& setup, const std::string& list, runs::Scope& scope) {
  using enum faults::Kind;
  for (const auto& [kind, what] : {std::pair(crash, "crashes"),
                                   {power_loss, "power losses after a task"},
                                   {power_cut, "power cuts in a disk call"},
                                   {reset, "lost messages of TCP"},
                                   {degrade, "delays and faults of datagrams"},
                                   {partition, "partitions"}}) {
    if (setup.kinds && std::ranges::count(*setup.kinds, kind) == 0) {
      scope.left_out.push_back(fmt::format("{} (no {} in {})", what, to_string(kind), list));
    }
  }
}

}  // namespace trial
