// The faults that a seed draws for a scenario.
#include <utility>

#include "properties/universe/universe.h"

namespace properties {

faults::Plan draw_plan(const Scenario& scenario, std::uint64_t seed) {
  const faults::Swarm swarm = swarm_of(scenario, seed);
  return with_own_faults(scenario,
                         faults::draw_plan(swarm.randomness, swarm.targets, swarm.options));
}

faults::Swarm swarm_of(const Scenario& scenario, std::uint64_t seed) {
  return {simnet::StreamKey(0).child(seed).child("swarm"),
          scenario.swarm_targets(),
          {scenario.duration_s * 1000, scenario.faults_per_kind, scenario.kind_off_percent,
           scenario.fault_kinds}};
}

faults::Plan with_own_faults(const Scenario& scenario, faults::Plan plan) {
  for (const faults::Fault& fault : scenario.faults) {
    faults::insert(plan, fault);
  }
  for (const Mood& mood : scenario.moods) {
    faults::Fault fault;
    fault.kind = faults::Kind::setting;
    fault.for_ms = scenario.duration_s * 1000;
    fault.hosts = {mood.host};
    fault.name = mood.setting;
    fault.value = mood.value;
    plan.faults.insert(plan.faults.begin(), std::move(fault));
  }
  return plan;
}

}  // namespace properties
