#include "traces/lottery/run_options.h"

#include "properties/lottery/universe/mix/mix.h"
#include "properties/lottery/universe/universe.h"
#include "system/text/text.h"

namespace cli {

void RunOptions::read_files() {
  scenario = properties::load_scenario(scenario_name);
  if (!range) {
    scenario = scenario_for(seed);
  } else if (scenario.is_mixed && (!workload_file.empty() || !plan_file.empty())) {
    throw faults::InputError(
        "--seeds: each seed of a mixed scenario has other hosts and draws; with --plan or "
        "--workload expected --seed");
  }
  if (!plan_file.empty()) {
    plan =
        faults::plan_from_json(faults::read_json_file(plan_file), plan_file, scenario.plan_names());
  }
  if (!workload_file.empty()) {
    workload = properties::workload_from_json(faults::read_json_file(workload_file), workload_file,
                                              scenario);
  }
}

properties::Scenario RunOptions::scenario_for(std::uint64_t run_seed) const {
  return properties::scenario_of_seed(scenario, run_seed);
}

faults::Plan RunOptions::plan_for(std::uint64_t run_seed) const {
  if (no_faults) {
    return {};
  }
  return plan ? *plan : properties::draw_plan(scenario_for(run_seed), run_seed);
}

properties::Workload RunOptions::workload_for(std::uint64_t run_seed) const {
  return workload ? *workload : properties::draw_workload(scenario_for(run_seed), run_seed);
}

Recipe RunOptions::recipe(std::uint64_t run_seed) const {
  return {scenario_for(run_seed), run_seed, plan_for(run_seed), workload_for(run_seed), tape};
}

std::string RunOptions::reproduce(std::uint64_t run_seed) const {
  if (!trace_file.empty()) {
    return quoted(program) + " replay " + quoted(trace_file) + trace_changes;
  }
  return fmt::format("{} run --scenario {} --seed {}{}{}{}", quoted(program), quoted(scenario_name),
                     run_seed, no_faults ? " --no-faults" : "",
                     plan_file.empty() ? "" : " --plan " + quoted(plan_file),
                     workload_file.empty() ? "" : " --workload " + quoted(workload_file));
}

}  // namespace cli
