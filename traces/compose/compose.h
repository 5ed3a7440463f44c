// The trial that a Compose file describes. Both functions print notes on standard error. Errors:
// faults::InputError.
#pragma once

#include "traces/compose/variables.h"
#include "traces/trial/trial.h"

namespace compose {

struct Call {
  std::string file;
  std::string called_as;  // the program, for command lines
  Variables::Lookup environment;
  // Of a trace or a campaign, whose variables count where the environment has none. Null: none.
  faults::Json scenario = {};
  bool has_faults = true;  // false: the user wants none
};

// For new runs. It makes one without faults first, which tells when faults should strike.
trial::Trial trial_for_seeds(const Call& call);
// For the runs of traces.
trial::Trial trial_for_trace(const Call& call);

}  // namespace compose
