// What `run` needs of a system: how it makes runs, and its reports. system_runner.h adapts any
// system to it; a bundled one may have options and reports of its own.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "traces/commands/run/options.h"

namespace commands {

// The run of --seed, whose report is not printed yet.
struct OneRun {
  std::function<traces::Trace()> trace;
  // Prints the report with these lines (note_line()), and returns the exit code.
  std::function<int(const std::vector<std::string>& notes)> conclude;
  bool is_plan_idle = false;  // the run has come to its end, and no fault of --plan has struck
  std::vector<std::string> unsaved = {};  // the errors of files that could not be written
};

struct SweepEnd {
  int code = 0;  // the exit code of the runs alone
  std::uint64_t seeds_asked = 0;
  double took_s = 0;
};

// Serves one call of the command, whose files it has read. Errors everywhere: faults::InputError.
class Runner {
 public:
  Runner() = default;
  Runner(const Runner&) = delete;
  Runner& operator=(const Runner&) = delete;
  virtual ~Runner() = default;

  // Of the trace only the scenario, the plan and the workload are set.
  virtual traces::Trace recipe(std::uint64_t seed) = 0;

  // Null: its process has died.
  virtual std::optional<OneRun> run(std::uint64_t seed) = 0;

  // As sweep_seeds(), and it sets Swept::missed.
  virtual Swept sweep(const SweepOptions& how, const OnRun& on_run) = 0;
  // Sees each run of the sweep, and may print its failures.
  virtual void count(const fuzz::Done& /*run*/, const std::vector<fuzz::Failure>& /*failures*/) {}
  // For a run of the sweep whose process has died. Empty: there can be no trace.
  virtual std::string trace_of_dead(std::uint64_t seed, const std::string& message) = 0;
  // Whether --plan has faults, and none of them has struck in any run of the sweep.
  virtual bool is_plan_idle(const Swept& swept) const = 0;
  // Prints the summary of the sweep, and explains its failures. Returns the exit code.
  virtual int report(const Swept& swept, const SweepEnd& end) = 0;
};

}  // namespace commands
