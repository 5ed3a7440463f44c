// How two traces differ, for people.
#pragma once

#include <string>

#include "properties/engine/trace/trace.h"

namespace terminal {

// A line of a report: its name, and the text from column 15 on. Control characters are replaced.
std::string row(const char* name, std::string text);

struct TraceFile {
  const std::string& name;
  const traces::Trace& trace;
};

struct Difference {
  std::string text;             // both traces, and where recipes and checkpoints differ
  bool two_runs = false;        // one recipe had two results, so a run is not deterministic
  std::string of_recipes = {};  // the end of `text`, without verdicts()
};

// Who made the traces, and their verdicts.
std::string verdicts(const TraceFile& a, const TraceFile& b);

Difference difference(const TraceFile& a, const TraceFile& b);

}  // namespace terminal
