#include "traces/trial/compiled/compiled_system.h"

#include <filesystem>

#include "system/probe/probe.h"
#include "system/text/text.h"
#include "traces/trial/engine/fault_space.h"
#include "traces/trial/recipe.h"

namespace trial {
namespace {

// The file that defines the trial, relative to the working folder if it is below it. Empty: it is
// not on this machine, or the trial was made without braces.
std::string defining_file_of(const Trial& trial) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path file = fs::canonical(trial.defined_at.file_name(), error);
  if (error || file.string().ends_with("traces/trial/trial.h")) {
    return {};
  }
  const fs::path relative = file.lexically_relative(fs::current_path(error));
  return relative.empty() || *relative.begin() == ".." ? file.string() : relative.string();
}

}  // namespace

CompiledSystem::CompiledSystem(const Trial& trial, Setup setup, const std::string& called_as)
    : SetupSystem(std::move(setup), called_as), trial_(trial) {
  about.scenarios.front().content = trial.about;
  about.purpose = trial.about.empty() ? "must hold in the trial " + trial.name : trial.about;
  if (const std::string file = defining_file_of(trial); !file.empty()) {
    about.source = {.file = file, .line = trial.defined_at.line()};
  }
  const std::vector<std::string_view> linked = probe::names();
  std::set<std::string> probes(linked.begin(), linked.end());
  for (const runs::Quota& quota : about.quotas) {
    probes.insert(quota.situation);
  }
  about.probes.assign(probes.begin(), probes.end());
}

void CompiledSystem::add_repeats(const std::vector<Step>& steps, runs::FaultSpace& space) const {
  if (!trial_.may_repeat) {
    space.scope.left_out.emplace_back("repeated steps (no Trial::may_repeat)");
    return;
  }
  for (const Step& step : steps) {
    if (trial_.may_repeat(step)) {
      std::vector<Step> twice = steps;
      twice.push_back({step.at_ms + 1, step.what, step.with});
      space.repeats.emplace_back(fmt::format("the step {} at {:.3f} s is repeated", step.what,
                                             traces::seconds(step.at_ms * 1000)),
                                 workload_of(twice));
    }
  }
}

runs::FaultSpace CompiledSystem::fault_space(std::uint64_t seed) const {
  runs::FaultSpace space = SetupSystem::fault_space(seed);
  add_repeats(steps_from(space.recipe.workload, "workload"), space);
  space.scope.left_out.emplace_back("crashes of machines that are spared or boot later");
  leave_out_missing_kinds(setup(), "Trial::kinds", space.scope);
  return space;
}

void CompiledSystem::prepare_shrinking(traces::Trace& trace,
                                       traces::ShrinkingOptions& options) const {
  SetupSystem::prepare_shrinking(trace, options);
  if (trial_.simpler) {
    options.simplifier.forms = [this](const Json& step) {
      Json workload = workload_of({});
      workload.at("steps").push_back(step);
      const Json forms =
          workload_of(trial_.simpler(steps_from(workload, "workload").front())).at("steps");
      return std::vector<Json>(forms.begin(), forms.end());
    };
  }
}
}  // namespace trial
