// The trial that a Compose file describes. Both functions print notes about the file on standard
// error. `called_as`: the program, for command lines. Errors: faults::InputError.
#pragma once

#include "traces/trial/trial.h"

namespace compose {

// For new runs. It makes one without faults first, which tells when faults should strike.
trial::Trial trial_for_seeds(const std::string& file, const std::string& called_as);

// For the runs of traces and campaigns. `scenario`: of a trace, whose variables count where the
// environment has none; null: none.
trial::Trial trial_for_trace(const std::string& file, const std::string& called_as,
                             const faults::Json& scenario);

}  // namespace compose
