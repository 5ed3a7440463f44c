// What the commands need to know of the system that a program tries, and the commands themselves.
// System is the released interface. Our own systems implement traces/runs/system.h, which adapts
// to it.
// Errors everywhere: faults::InputError for bad input.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdio>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "faults/nemesis.h"
#include "traces/fuzz/reports.h"
#include "traces/reader.h"
#include "traces/runs/worker.h"
#include "traces/shrink/shrinking.h"
#include "traces/story/story.h"
#include "traces/terminal/difference.h"
#include "traces/terminal/exit_code.h"

namespace commands {

using enum terminal::ExitCode;

struct Trail;  // explanation.h

// What happened when a trace was run again.
struct Retold {
  story::Story story;
  std::string warning;  // how the run differs from the trace; empty: it does not
  // What these hosts waited for at the violation, in at most so many lines. May be empty.
  std::function<std::string(const std::set<std::string>& hosts, std::size_t most)> waits = {};
  traces::Trace trace = {};                    // the recipe with the result of this run
  std::vector<faults::Outcome> outcomes = {};  // for each fault of its plan; empty: not known
  traces::BlindSpots blind_spots = {};
  // May be empty, and may have none for a violation.
  std::function<std::optional<Trail>(const story::Story&, const story::Violation&)> trail_to = {};
};
using Retelling = std::function<std::string(Retold&)>;

// Where the commands of trials were released with other behaviour than those of `drawproof`.
struct Conventions {
  bool replaces_files = false;      // any file, without --force
  bool names_files_only = false;    // and says nothing else of a file that it has written
  bool shrinks_any_trace = false;   // also one that holds, and with the budget 0
  bool needs_findings = false;      // it is an error if the trace of a failure cannot be kept
  bool opens_with_sizes = false;    // an explanation begins with System::sizes()
  bool replaces_own_files = false;  // -o replaces an earlier file of the command without --force
};

struct System {
  virtual ~System() = default;

  std::string name;     // of the program
  std::string program;  // as the user called it, for command lines that he can copy
  std::string version;  // both may be empty
  std::string commit;
  std::vector<std::string> scenarios;  // that a campaign runs unless it is told others
  traces::ScenarioReader reader;
  std::string shrink_budget = "auto";  // see search_of()
  bool is_trial = false;               // chooses the conventions()
  bool may_fork = false;       // a run can go on in a fork of its process (traces/snapshot.h)
  bool has_slow_runs = false;  // of seconds, so commands make as few as they can unless asked
  // Failures have a signature (traces::Verdict), so findings with different ones are never merged.
  bool has_signatures = false;
  // What its runs check, each in a few words. Null: it is not known.
  std::optional<std::vector<std::string>> checks = {};
  bool keeps_files_of_others = false;  // although it is a trial
  bool can_aim = false;                // its subject() has `aiming`
  // People edit its programs and keep its traces. So shrinking names each fault by a call, and a
  // trace that has come to hold is tried again (traces/search/stored/retry.h).
  bool retries_traces = false;
  bool has_changed = false;      // its files, since the trace was made for which it was chosen
  std::string regressions = {};  // the folder whose traces `test` replays first; empty: none

  Conventions conventions() const {
    return {.replaces_files = is_trial && !keeps_files_of_others,
            .names_files_only = is_trial,
            .shrinks_any_trace = is_trial,
            .needs_findings = is_trial,
            .opens_with_sizes = is_trial,
            .replaces_own_files = is_trial};
  }

  // `text`: what run_of() has made.
  traces::Trace parse(const std::string& text) const {
    return traces::trace_from_json(faults::parse_json(text, "trace"), "trace", reader);
  }
  virtual traces::Trace read(const std::string& file) const {
    return traces::read_trace_file(file, reader);
  }

  // Name, version and commit, for people.
  std::string title() const {
    return commit.empty() ? name : name + " " + version + " (" + commit + ")";
  }
  // Names the code: a campaign goes on only with the same.
  virtual std::string build() const = 0;
  // A text that changes when the scenario does.
  virtual std::string content_of(const std::string& scenario) const = 0;
  virtual fuzz::Subject subject(const std::vector<std::string>& chosen) const = 0;
  // Whether a campaign of this scenario is aimed unless the user chooses another search.
  virtual bool prefers_to_aim(const std::string& /*scenario*/) const { return can_aim; }
  // Call it before several runs like that of this trace. It may do once what they have in common.
  virtual void prepare_runs_of(const traces::Trace& /*trace*/) const {}
  // The work of running a trace again (apart.h). It returns the new trace as text, or nothing if
  // the trace does not fit this program.
  virtual std::function<std::string()> run_of(const traces::Trace& trace,
                                              const traces::RunHow& how) const = 0;
  // Runs the trace again, and returns what `write` makes of that, perhaps in another process. Null:
  // the run died or was interrupted.
  virtual std::optional<std::string> retold(const traces::Trace& trace, const std::string& file,
                                            const Retelling& write) const = 0;
  virtual story::Narration narration() const { return {}; }
  // Lines to print after the explanation of this trace. May be empty.
  virtual std::string advice_for(const traces::Trace& /*trace*/) const { return {}; }
  // What people read for the id of a property.
  virtual std::string label_of(const std::string& property) const { return property; }
  // Who made the trace, as a clause that begins with "; ". Empty: this very program.
  virtual std::string origin_of(const traces::Trace& /*trace*/) const { return {}; }
  // The trace of a run whose process died; empty: there can be none.
  virtual std::string trace_of_dead(const std::string& scenario, std::uint64_t seed,
                                    const std::string& message) const = 0;
  // `what`: the violated property, or how else the run ended.
  virtual std::string trace_name(const std::string& what, std::uint64_t seed) const = 0;
  // The command line that makes the run again.
  virtual std::string reproduce(const fuzz::SeedOf& run, fuzz::Kind kind) const = 0;
  // All but the member `reproduce`.
  virtual fuzz::ReportContext context(const fuzz::Overview& overview) const = 0;
  // The names of all rare situations that this program knows.
  virtual std::vector<std::string> probes() const { return {}; }
  // Prints which rare situations were reached.
  virtual void print_probes(const fuzz::Counts& /*reached*/) const {}
  // Gives the trace a workload, and the search what the system knows about its failures.
  virtual void prepare_shrinking(traces::Trace& trace, traces::ShrinkingOptions& options) const = 0;
  // Lines about what is left of a recipe. `whole`: nothing more could be left out.
  virtual std::string sizes(const traces::RecipeSize& before, const traces::RecipeSize& after,
                            bool whole) const = 0;
  // Runs both, and says where they part; empty: nowhere. Null: the user has interrupted it.
  virtual std::optional<std::string> parting(const terminal::TraceFile& a,
                                             const terminal::TraceFile& b) const = 0;
  // Replays a counterexample that is no trace, and returns the exit code. Null: the file is none.
  // `command`: `replay`, with its options.
  virtual std::optional<int> replay_other(const std::string& /*file*/,
                                          const CLI::App& /*command*/) const {
    return std::nullopt;
  }
  // From when on the calls of a site are counted, for a fault that is added to this trace.
  virtual std::int64_t start_of_faults_ms(const traces::Trace& /*trace*/) const { return 0; }
  // The hosts that its runs have now, as in a scenario. Null: they are those of any trace.
  virtual faults::Json present_hosts() const { return {}; }
};

// Carries out the command that the user chose, and returns the exit code.
using Action = std::function<int()>;

// When `command` is chosen, `action` catches Ctrl-C and does the work.
void when_chosen(CLI::App& command, Action& action, Action work);

// The exit code when System::retold() has returned null. Says why.
int not_retold(const System& system, const std::string& file);

}  // namespace commands
