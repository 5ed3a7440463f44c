// The words and command lines with which reports speak of a system.
#pragma once

#include <string>

#include "properties/engine/runs/description.h"

namespace commands {

// Name, version and commit.
std::string title_of(const runs::Description& system);

// Names the code: a campaign goes on only with the same.
std::string build_of(const runs::Description& system);

// What people read for the id of a property.
std::string label_of(const runs::Description& system, const std::string& property);

// Who made the trace, as a clause that begins with "; ". Empty: nothing is remarkable about that.
std::string origin_of(const runs::Description& system, const traces::Trace& trace);

// The command line that runs a seed again.
std::string command_for_seed(const runs::Description& system, const std::string& scenario,
                             std::uint64_t seed, fuzz::Kind failure);

// How many of the system's probes were reached. Empty: it has none.
std::string row_of_probes(const std::vector<std::string>& probes, const fuzz::Counts& reached);
// Which were not. Empty: all were.
std::string row_of_unreached(const std::vector<std::string>& probes, const fuzz::Counts& reached);

// The default of `shrink --budget` and `fuzz --shrink`.
const char* default_shrink_budget(const runs::Description& system);

}  // namespace commands
