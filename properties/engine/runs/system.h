// The interface of a system under test. Whatever implements it gets the searches and the commands.
// tests/traces/search/toy_system.cc is the smallest example: it fills in `about`, and implements
// draw() and play(). The other functions have a default.
//
// Errors everywhere: faults::InputError for bad input.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "properties/engine/runs/description.h"
#include "properties/engine/runs/fault_space.h"
#include "properties/engine/runs/played.h"
#include "properties/engine/shrink/shrinking.h"

namespace runs {

// What a command has chosen about the recipes of seeds.
struct Selection {
  std::vector<std::string> scenarios = {};
  bool has_no_faults = false;
  std::optional<faults::Plan> plan = {};  // in place of what a seed draws
  std::string workload_file = {};         // likewise; empty: none
};

// The run that is about to be made: that of a seed, or runs like that of a trace.
using NextRun = std::variant<const fuzz::Task*, const traces::Trace*>;

struct Prepared {
  std::optional<std::uint64_t> start_up = {};  // equal for the seeds that share a snapshot of it
  std::shared_ptr<void> lease = {};  // keeps the snapshots that are processes of their own
};

class System {
 public:
  virtual ~System() = default;

  Description about;

  // The recipe of a task, without a verdict. It has the faults of Task::aimed, if that is set.
  // Called in a process of its own, as play() and play_seed() are.
  virtual traces::Trace draw(const fuzz::Task& task) const = 0;
  // Errors: faults::InputError if the recipe does not fit this system.
  virtual Played play(const Replay& replay) const = 0;

  // The system whose seeds are drawn in this way. Ownership: this one outlives it. By default
  // nothing can be chosen.
  virtual std::shared_ptr<const System> select(const Selection& selection) const;
  // The same run as play() of draw(), which is the default. An override can also report coverage
  // and play Task::forks.
  virtual PlayedSeed play_seed(const fuzz::Task& task, bool from_second_0) const;
  // Makes snapshots in this process, which its later forks inherit. They change no digest.
  virtual Prepared prepare(const NextRun& /*next*/) const { return {}; }
  // The run of a seed without faults, and which single faults it must survive; by default all.
  virtual FaultSpace fault_space(std::uint64_t seed) const;
  // Gives the trace a workload, and the shrinker what the system knows about its failures.
  virtual void prepare_shrinking(traces::Trace& trace, traces::ShrinkingOptions& options) const;

  // `text`: a trace that a run has made.
  traces::Trace parse(const std::string& text) const;
  traces::Trace read(const std::string& file) const;

 protected:
  System() = default;
  System(const System&) = default;
  System& operator=(const System&) = default;

  // For select() of a system that has one scenario.
  void check_scenarios(const Selection& selection) const;
};

// The work of playing a trace in another process. It returns the new trace as text, or nothing if
// the trace does not fit the system. Ownership: `system` outlives it.
std::function<std::string()> run_of(const System& system, const traces::Trace& trace,
                                    const traces::RunHow& how);

// System::draw(), in another process. Errors: std::runtime_error if that dies.
traces::Trace drawn_apart(const System& system, const fuzz::Task& task);

// The text of the trace of a run whose process has died. Empty: drawing its recipe dies too.
std::string trace_of_dead(const System& system, const fuzz::Task& task, const std::string& message);

// From when on the calls of a site are counted, for a fault that is added to this trace.
std::int64_t start_of_faults_ms(const System& system, const traces::Trace& trace);

}  // namespace runs
