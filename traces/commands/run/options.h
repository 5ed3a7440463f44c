// The options of `run`, for every system.
#pragma once

#include <string>
#include <vector>

#include "properties/engine/search/seeds/sweep.h"
#include "traces/commands/replay.h"

namespace commands {

struct RunOptions {
  std::string seed;
  std::string seeds;  // "A..B"
  Shown shown;
  std::string findings = "findings";  // for traces; empty: a sweep neither keeps nor explains any
  std::string budget = "auto";        // for making a failure smaller; "0": it stays as it is
  search::SweepOptions sweep;
  bool has_no_faults = false;
  bool repeats_all = false;
  bool stops_at_first = false;
  bool prints_digests = false;
  bool is_verbose = false;  // a sweep names the properties and probes that it has not reached
  std::string save_as;      // the file for the trace of `seed`; empty: none
  bool replaces = false;    // files that exist

  // Files that take the place of what the seed draws; empty: none.
  std::string plan_file = {};
  std::string workload_file = {};
  // In place of a run: that part of its recipe.
  bool prints_plan = false;
  bool prints_workload = false;
  bool prints_scenario = false;
  // Of a sweep.
  std::vector<std::string> stop_on = {};  // properties
  std::string digests_file = {};
  std::string traces_folder = {};  // for the trace of each failing seed; empty: none
  // Nobody has named seeds, so any run may be the one that fails.
  bool is_free_search = false;
  std::uint64_t aimed_runs = 0;  // at most so many runs with aimed faults come before the seeds
  // The folder of traces that are replayed before all else. Null: the system's usual one, if any.
  std::optional<std::string> regressions = {};

  bool prints_recipe() const { return prints_plan || prints_workload || prints_scenario; }
};

// Adds options that work for every system. The help shows what `options` holds as defaults.
void add_common_run_options(CLI::App& command, RunOptions& options);

// Adds them, and those of a system that prints each event of --seed and the digests of a sweep.
void add_run_options(CLI::App& command, RunOptions& options);

// Adds --plan, --workload, --print-*, --stop-on and --save-traces after either of those.
void add_recipe_options(CLI::App& command, RunOptions& options);

}  // namespace commands
