// `run` and `test`: one seed, or a sweep over many, of any system.
#pragma once

#include "traces/commands/run/options.h"
#include "traces/commands/systems.h"

namespace commands {

// Refuses what is wrong whatever the system is. Errors: faults::InputError.
void check_run_options(const RunOptions& options);

// Makes --hang-after the limit of every run from now on. run_seeds() does that too, but choosing a
// system may take runs before it.
void set_hang_limit(const RunOptions& options);

// Returns the exit code. Errors: faults::InputError.
int run_seeds(const Chosen& chosen, const RunOptions& options);

// The rest is for a system that makes and reports the run of --seed itself.

// For --print-plan and its like.
int print_recipe(const traces::Trace& recipe, const RunOptions& options);

// The run of --seed, whose report is not printed yet.
struct OneRun {
  std::function<traces::Trace()> trace;
  // Prints the report with these lines (note_line()), and returns the exit code.
  std::function<int(const std::vector<std::string>& notes)> conclude;
  bool is_plan_idle = false;  // the run has come to its end, and no fault of --plan has struck
  std::vector<std::string> unsaved = {};  // the errors of files that could not be written
};

// Saves its trace, prints its report, and returns the exit code.
int finish_run(const runs::System& system, OneRun run, const RunOptions& options);

}  // namespace commands
