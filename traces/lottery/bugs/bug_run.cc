#include "traces/lottery/bugs/bug_run.h"

#include <cstdio>
#include <filesystem>

#include "faults/input.h"
#include "system/text/text.h"

namespace cli {

std::string scenario_of(const BugsOptions& options, const Bug& bug) {
  return options.scenario.empty() ? bug.scenario : options.scenario;
}

std::string program_of(const BugsOptions& options, const Bug& bug) {
  const std::string program = std::filesystem::path(options.programs) / ("drawproof-" + bug.id);
  if (!std::filesystem::exists(program) && !bug.is_generated()) {
    throw faults::InputError("--programs: " + program +
                             " cannot be started; build the target `bugs` first");
  }
  return program;
}

std::string seeds_of(const BugsOptions& options, const Bug& bug) {
  return options.seeds.empty() ? "1.." + std::to_string(bug.seeds) : options.seeds;
}

void print_row(const Bug& bug, const std::string& scenario, const char* outcome,
               std::uint64_t seeds, double wall_s, const std::string& by, const char* last) {
  traces::say("{:5} {:29} {:13} {:9} {:6} {:8.1f}  {:11} {}\n", bug.id, bug.name, scenario, outcome,
              seeds, wall_s, by, last);
  std::fflush(stdout);
}

}  // namespace cli
