// What the commands need to know of the system that a program tries, and the commands themselves.
// Errors everywhere: faults::InputError for bad input.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdio>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "traces/fuzz/reports.h"
#include "traces/fuzz/worker.h"
#include "traces/reader.h"
#include "traces/terminal/difference.h"
#include "traces/terminal/exit_code.h"

namespace commands {

using enum terminal::ExitCode;

struct System {
  virtual ~System() = default;

  std::string name;     // of the program
  std::string program;  // as the user called it, for command lines that he can copy
  std::string version;  // both may be empty
  std::string commit;
  std::vector<std::string> scenarios;  // that a campaign runs unless it is told others
  traces::ScenarioReader reader;

  // Name, version and commit, for people.
  std::string title() const {
    return commit.empty() ? name : name + " " + version + " (" + commit + ")";
  }
  // Names the code: a campaign goes on only with the same.
  virtual std::string build() const = 0;
  // A text that changes when the scenario does.
  virtual std::string content_of(const std::string& scenario) const = 0;
  virtual fuzz::Subject subject(const std::vector<std::string>& chosen) const = 0;
  // The work of running a trace again (apart.h). It returns the new trace as text, or nothing if
  // the trace does not fit this program.
  virtual std::function<std::string()> run_of(const traces::Trace& trace) const = 0;
  // The trace of a run whose process died; empty: there can be none.
  virtual std::string trace_of_dead(const std::string& scenario, std::uint64_t seed,
                                    const std::string& message) const = 0;
  // `what`: the violated property, or how else the run ended.
  virtual std::string trace_name(const std::string& what, std::uint64_t seed) const = 0;
  // The command line that makes the run again.
  virtual std::string reproduce(const fuzz::SeedOf& run, fuzz::Kind kind) const = 0;
  // All but the member `reproduce`.
  virtual fuzz::ReportContext context(const fuzz::Overview& overview) const = 0;
  // Prints which rare situations were reached.
  virtual void print_probes(const fuzz::Counts& /*reached*/) const {}
  // Writes small_file(file), and reports on `out`.
  virtual void shrink(const std::string& file, const std::string& budget, std::size_t jobs,
                      std::FILE* out) const = 0;
  // Why the trace fails as it is, for people or as JSON of `drawproof explain`. May be empty.
  virtual std::string explain(const std::string& file, bool json) const = 0;
  // Runs both, and says where they part; empty: nowhere. Null: the user has interrupted it.
  virtual std::optional<std::string> parting(const terminal::TraceFile& a,
                                             const terminal::TraceFile& b) const = 0;
};

// Carries out the command that the user chose, and returns the exit code.
using Action = std::function<int()>;

// Each adds a command, which sets `action` if it is chosen. Ownership: `system` outlives that.
void add_fuzz(CLI::App& program, const System& system, Action& action);
void add_report(CLI::App& program, const System& system, Action& action);
void add_campaign(CLI::App& program, const System& system, Action& action);
void add_diff(CLI::App& program, const System& system, Action& action);

// Parses the command line, carries out `action`, and prints errors. Returns the exit code.
int run_chosen(CLI::App& program, const System& system, const Action& action, int argc,
               char** argv);

}  // namespace commands
