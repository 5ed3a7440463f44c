// The system that a Compose file describes. Notes about the file are printed on standard error.
// Errors: faults::InputError.
#pragma once

#include "traces/compose/project/variables.h"
#include "traces/compose/system.h"

namespace compose {

// The member of a scenario in which traces and campaigns note their Compose file.
inline constexpr const char* kScenarioMember = "compose";

struct SuggestedChecks;

struct Call {
  std::string file;
  std::string called_as;  // the program, for command lines
  Variables::Lookup environment;
  // Of a trace or a campaign, whose variables count where the environment has none. Null: none.
  faults::Json scenario = {};
  bool has_faults = true;  // false: the user wants none
  bool is_search = true;   // false: only one seed is shown, so no run looks for late effects
  // Laid over `file`. Null: those that the scenario has noted, or else none.
  std::optional<std::vector<std::string>> more_files = {};
};

// For new runs. It makes one without faults first, which tells when faults should strike.
std::shared_ptr<ComposeSystem> system_for_seeds(const Call& call);
// For `init`. It starts the project, and runs it without faults and without its own checks.
SuggestedChecks checks_for(const Call& call);

// For the runs of traces.
std::shared_ptr<ComposeSystem> system_for_trace(const Call& call);
// For the command lines in a summary of the campaign with this scenario. It cannot run, and it
// needs no file.
std::shared_ptr<ComposeSystem> system_for_words(const faults::Json& scenario,
                                                const std::string& called_as);

}  // namespace compose
