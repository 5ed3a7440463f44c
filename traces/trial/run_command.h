// The command `run` of a trial, which is also `drawproof test`.
#pragma once

#include "traces/commands/replay.h"
#include "traces/commands/system.h"
#include "traces/trial/sweep.h"

namespace trial {

struct RunOptions {
  std::string seed;
  std::string seeds;
  commands::Shown shown;
  std::string findings = "findings";  // the folder for traces
  std::string budget = "auto";        // for making a failure smaller; "0": it stays as it is
  SweepOptions sweep;
  bool has_no_faults = false;
  bool repeats_all = false;
  bool stops_at_first = false;
  bool prints_digests = false;
  std::string save_as;
  bool replaces = false;
};

void add_run_options(CLI::App& command, RunOptions& options);

// Returns the exit code. `called_as`: the program. Errors: faults::InputError.
int run_seeds(Trial trial, const std::string& called_as, RunOptions options);

}  // namespace trial
