// Finds checks for a project by running it, and adds them to its file.
#pragma once

#include "properties/rows/suggest/suggest.h"
#include "traces/compose/project/project.h"
#include "traces/trial/engine/setup.h"

namespace compose {

struct SuggestedChecks {
  std::vector<suggest::Check> checks = {};  // without those that the project has
  Words broken = {};                        // the names of those that fail without any fault
  Words unchecked = {};                     // totals of stock or money
  std::size_t known = 0;                    // how many it has already
};

// The first serial run suggests them, and they must hold in two more. `project`: with its own
// checks. `setup`: of seeds, without them. Errors: faults::InputError if a run dies.
SuggestedChecks suggest_by_serial_runs(const Project& project, trial::Setup setup);

// They become a further YAML document, so the text of the file stays as it is. Errors:
// faults::InputError.
void append_checks(const std::vector<suggest::Check>& checks, const std::string& file);

}  // namespace compose
