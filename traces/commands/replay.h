// `replay` runs a trace again, prints what happens, and can compare the run with the trace. A
// system prints its own events and report.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "properties/engine/runs/system.h"
#include "traces/terminal/words.h"

namespace CLI {
class App;
}

namespace commands {

// What to print of a run.
struct Shown {
  std::string from = {};  // virtual seconds; empty: no limit
  std::string until = {};
  std::string follow = {};  // only lines with this text; empty: all
  std::string color = "auto";
  bool quiet = false;         // no lines at all
  bool live = false;          // what machines tell also goes to standard error at once
  bool verify = false;        // a run that differs from its trace has the exit code 4
  std::string break_at = {};  // see break_at.h; empty: nowhere
  std::string disks = {};     // the folder for the hosts' files; empty: none
  bool json = false;
  // The options that have changed the trace, for a command line. Empty: a file has this very run.
  std::string changes = {};
  bool calls = false;     // requests and answers too, with the fields of their bodies
  bool no_calls = false;  // not even where they are the default
  // Only what concerns one of these services, and only the calls and requests that match.
  std::vector<std::string> services = {};
  std::string request = {};
  std::string site = {};

  bool filters_calls() const { return !services.empty() || !request.empty() || !site.empty(); }
};

// A run whose events have been printed.
struct Replayed {
  traces::Outcome outcome = traces::Outcome::holds;
  traces::Comparison compared;  // with its trace
  // Prints how it ended, with these lines (note_line()).
  std::function<void(const std::vector<std::string>& notes)> report;
  std::vector<std::string> notes = {};
  bool stopped = false;          // as the user has asked, before its end
  std::size_t unmatched = 0;     // choices of the tape that it never came to
  std::uint64_t faults = 0;      // that have struck, if the system counts them
  std::optional<int> code = {};  // of its verdict, if more than `outcome` has decided that
};

// One run whose events are printed. It is made in this process, so that a debugger can follow it.
struct Showing {
  std::uint64_t seed = 1;
  const traces::Trace* trace = nullptr;  // in place of the seed
  std::string file = {};                 // of that trace; empty: it has none
  Shown shown = {};
};

// For a system that prints no events.
Replayed show_verdict(const runs::System& system, const Showing& showing);

// The exit code when a run in another process has given no result. Says why.
int not_retold(const runs::System& system, const std::string& file);

// In place of the verdict, for a run that the user has stopped before its end.
inline constexpr const char* kStoppedRow = "Stopped        as asked, and nothing failed so far\n";

// Prints the report, and returns the exit code.
int conclude(Replayed replayed, bool verify);

// The notes for --break and --disks. `met`: Break::met(). `disks`: how many were written.
std::vector<std::string> stop_notes(const std::string& program, const std::string& file,
                                    const Shown& shown, const std::string& met, std::size_t disks);

// The last line of --json. `compared` may be null.
faults::Json end_json(std::int64_t at_us, const traces::Verdict& verdict, std::size_t tape,
                      std::size_t unmatched, const traces::Comparison* compared);

// The options for `calls` and the members after it.
void add_call_filters(CLI::App& command, Shown& shown);

// The options for `from`, `until`, `follow`, `color` and `quiet`.
void add_shown(CLI::App& command, Shown& shown);

}  // namespace commands
