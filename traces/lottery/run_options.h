// The options of `drawproof run`, checked.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "faults/plan.h"
#include "properties/universe/probes.h"
#include "properties/universe/scenario.h"
#include "properties/universe/workload.h"
#include "simnet/tape.h"
#include "traces/lottery/play.h"
#include "traces/commands/words.h"

namespace cli {

using commands::parse_range;
using commands::quoted;
using commands::SeedRange;

struct RunOptions {
  std::string program = "drawproof";  // argv[0]
  std::string seed_text = "1";
  std::string seeds;  // "A..B"; empty: one seed
  std::string scenario_name = "deadline_rush";
  std::string plan_file;
  std::string workload_file;
  bool no_faults = false;
  bool json = false;
  bool repeat_check = false;
  bool list = false;  // the shipped scenarios
  bool print_plan = false;
  bool print_workload = false;
  bool print_scenario = false;
  std::string digests_file;
  std::string quota_file;
  bool stop_at_first = false;
  std::vector<std::string> stop_on;   // ids of properties
  std::string hang_after = "1h";      // of processor time; a run of a sweep that takes longer fails
  std::size_t jobs = 0;               // runs of a sweep at the same time; 0: one per processor
  std::string save_trace;             // a file; empty: none
  std::string save_draws;             // a file for the public records of the draws; empty: none
  std::string save_traces;            // a folder, for the failing seeds of a sweep; empty: none
  bool force = false;                 // traces may replace files
  bool verbose = false;               // the whole report
  std::string explain = "faults";     // for finding out why a run failed; "0": not asked
  std::string findings = "findings";  // the folder for the traces of failures that are explained

  // Only for the run of a trace.
  std::string trace_file;
  std::string trace_changes;  // commands::Shown::changes
  std::vector<simnet::Tape::Entry> tape;

  // Set by check().
  std::uint64_t seed = 1;
  properties::Scenario scenario;
  std::optional<faults::Plan> plan;
  std::optional<properties::Workload> workload;
  std::optional<SeedRange> range;
  std::optional<properties::ProbeQuota> quota;  // for this scenario

  // Reads the files. Errors: faults::InputError.
  void check();
  properties::Scenario scenario_for(std::uint64_t run_seed) const;
  faults::Plan plan_for(std::uint64_t run_seed) const;
  properties::Workload workload_for(std::uint64_t run_seed) const;
  Recipe recipe(std::uint64_t run_seed) const;
  // The command line that runs this seed again.
  std::string reproduce(std::uint64_t run_seed) const;
};

// Returns the exit code. REQUIRES: the options have a range.
int run_sweep(const RunOptions& options);

}  // namespace cli
