// Says what a verdict rests on: what was checked, and whether any fault has struck.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "faults/input.h"

namespace commands {

struct Checks {
  std::vector<std::string> checked;        // see System::checks
  std::uint64_t faults = 0;                // that have struck
  bool expects_faults = true;              // false: none was asked for, or a run has failed anyway
  std::vector<std::string> warnings = {};  // see System::warnings
};

std::vector<std::string> warnings_of(const Checks& checks);
// The rows "Checked" and "Warning" of a summary.
std::string rows_of(const Checks& checks);
// The members `checked` and `warnings`.
faults::Json json_of(const Checks& checks);

}  // namespace commands
