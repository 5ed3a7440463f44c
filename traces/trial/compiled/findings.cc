#include "traces/trial/findings.h"

#include "traces/causes/explanation.h"
#include "traces/causes/make_small.h"
#include "traces/causes/experiments.h"
#include "traces/trial/compiled/setup_of.h"
#include "traces/view/page.h"

namespace trial {
namespace {

// commands::retold(), with the causes of the failure if the run has no other faults.
std::string retold_with_causes(const Trial& trial, const traces::Trace& trace,
                               const commands::Retelling& write) {
  const auto system = system_of(trial, "");
  const auto without = commands::check_causes(*system, trace);
  const auto tell = [&](commands::Retold& run) {
    commands::blame(*system, run, trace, without);
    return write(run);
  };
  return commands::retold(*system, trace, "", tell).value_or("");
}

}  // namespace

std::optional<Smaller> make_small(const Trial& trial, const traces::Trace& trace, double budget_s,
                                  std::size_t jobs, const std::function<bool()>& interrupted) {
  const auto small =
      commands::make_small(*system_of(trial, ""), trace, {budget_s, jobs, 0, interrupted});
  return small ? std::optional(Smaller{small->trace, small->runs, small->whole}) : std::nullopt;
}

traces::Trace with_needed_faults(const Trial& trial, const traces::Trace& trace) {
  const auto small =
      commands::make_small(*system_of(trial, ""), trace, commands::search_of("faults", ""));
  return small ? small->trace : trace;
}

std::string explain(const Trial& trial, const traces::Trace& trace, std::size_t width,
                    bool colour) {
  constexpr std::size_t kSteps = 12;
  const auto tell = [&](const commands::Retold& run) {
    return run.story.violations.empty()
               ? ""
               : to_text(commands::explanation_of(run.story, trace.verdict.property, kSteps), width,
                         colour);
  };
  return retold_with_causes(trial, trace, tell);
}

std::string page(const Trial& trial, const traces::Trace& trace, const std::string& reproduce) {
  const auto draw = [&](commands::Retold& run) {
    run.story.recipe.reproduce = reproduce;
    return view::page(run.story);
  };
  return retold_with_causes(trial, trace, draw);
}

}  // namespace trial
