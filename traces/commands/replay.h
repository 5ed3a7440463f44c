// `replay` runs a trace again, prints what happens, and can compare the run with the trace. A
// system prints its own events and report.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "traces/compare.h"

namespace CLI {
class App;
}

namespace commands {

struct System;

// What to print of a run.
struct Shown {
  std::string from = {};  // virtual seconds; empty: no limit
  std::string until = {};
  std::string follow = {};  // only lines with this text; empty: all
  std::string color = "auto";
  bool quiet = false;   // no lines at all
  bool live = false;    // what machines tell also goes to standard error at once
  bool verify = false;  // a run that differs from its trace has the exit code 4
};

// A run whose events have been printed.
struct Replayed {
  traces::Outcome outcome = traces::Outcome::holds;
  traces::Comparison compared;  // with its trace
  // Prints how it ended, with these lines (note_line()).
  std::function<void(const std::vector<std::string>& notes)> report;
  std::vector<std::string> notes = {};
  bool stopped = false;       // as the user has asked, before its end
  std::size_t unmatched = 0;  // choices of the tape that it never came to
};

// Replaces control characters, because the text may come from a file.
std::string note_line(const char* label, const std::string& text);

// Prints the report, and returns the exit code.
int conclude(Replayed replayed, bool verify);

// The options for all of `shown` but `live` and `verify`.
void add_shown(CLI::App& command, Shown& shown);

// Returns the command, for the system's further options. Ownership: `system` and `shown` outlive
// `action`, which is set if the command is chosen.
CLI::App& add_replay(CLI::App& program, const System& system, Shown& shown,
                     std::function<int()>& action,
                     std::function<Replayed(const traces::Trace&, const std::string& file)> run);

}  // namespace commands
