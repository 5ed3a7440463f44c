#include "traces/lottery/aim/scenes.h"

#include <algorithm>
#include <iterator>

#include "properties/engine/search/aimed/aims.h"
#include "properties/lottery/universe/lasting_states.h"
#include "properties/lottery/universe/shipped_scenarios.h"
#include "properties/lottery/universe/universe.h"
#include "traces/lottery/aim/targets.h"

namespace cli {

std::vector<properties::Scenario> shipped_scenes() {
  std::vector<properties::Scenario> scenes;
  for (const auto& [name, text] : properties::shipped_scenarios()) {
    if (properties::Scenario scenario = properties::load_scenario(name); scenario.scene) {
      scenes.push_back(std::move(scenario));
    }
  }
  return scenes;
}

std::vector<properties::Scenario> scenes_of(const properties::Scenario& scenario) {
  std::vector<properties::Scenario> all =
      scenario.is_mixed ? shipped_scenes() : std::vector{scenario};
  for (const properties::Scenario& scene : std::vector(all)) {
    std::ranges::move(properties::in_lasting_states(scene), std::back_inserter(all));
  }
  for (properties::Scenario& scene : all) {
    scene.judges_outcomes_only = scenario.judges_outcomes_only;
  }
  return all;
}

properties::Recipe aimed_recipe(properties::Scenario scenario, std::uint64_t seed,
                                const faults::Plan& aimed) {
  std::int64_t more_s = 0;
  const aim::Targets targets = targets_of(scenario, Sites::all);
  for (const faults::Fault& fault : aimed.faults) {
    more_s = std::max(more_s, aim::seconds_needed_by(fault, targets));
  }
  scenario.duration_s = std::min(scenario.duration_s + more_s, faults::kDay_ms / 1000);
  faults::Plan plan = properties::with_own_faults(scenario, {});
  for (const faults::Fault& fault : aimed.faults) {
    faults::insert(plan, fault);
  }
  properties::Workload workload = properties::draw_workload(scenario, seed);
  return {.scenario = std::move(scenario),
          .seed = seed,
          .plan = std::move(plan),
          .workload = std::move(workload)};
}

}  // namespace cli
