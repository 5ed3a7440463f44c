// What determines the lottery's runs in one command, and how much their reports say.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "faults/plan.h"
#include "properties/lottery/universe/scenario.h"
#include "properties/lottery/universe/workload.h"
#include "simnet/tape.h"
#include "traces/lottery/play.h"
#include "traces/terminal/words.h"

namespace cli {

using commands::parse_range;
using commands::quoted;
using commands::SeedRange;

struct RunOptions {
  std::string program = "drawproof";  // argv[0]
  std::string scenario_name = "deadline_rush";
  std::string plan_file;
  std::string workload_file;
  bool no_faults = false;
  bool json = false;
  bool repeat_check = false;
  bool verbose = false;  // the whole report

  // Only for the run of a trace.
  std::string trace_file;
  std::string trace_changes;  // commands::Shown::changes
  std::vector<simnet::Tape::Entry> tape;

  std::uint64_t seed = 1;
  std::optional<SeedRange> range;  // of a sweep

  // Set by read_files().
  properties::Scenario scenario;
  std::optional<faults::Plan> plan;
  std::optional<properties::Workload> workload;

  // Errors: faults::InputError.
  void read_files();
  properties::Scenario scenario_for(std::uint64_t run_seed) const;
  faults::Plan plan_for(std::uint64_t run_seed) const;
  properties::Workload workload_for(std::uint64_t run_seed) const;
  Recipe recipe(std::uint64_t run_seed) const;
  // The command line that runs this seed again.
  std::string reproduce(std::uint64_t run_seed) const;
};

}  // namespace cli
