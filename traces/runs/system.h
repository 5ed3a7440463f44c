// The one interface of a system under test: it draws the recipe of a seed, and it plays a recipe
// and says what happened. Whatever implements it gets the searches and commands.
// tests/traces/search/toy_system.cc is the smallest example.
//
// A new system sets `name`, `program`, `scenarios` and `reader`, calls aim_at() if its runs can
// report their calls, and implements draw() and play(). All else has a default.
//
// Its base is the released commands::System, whose functions it answers from those two. So released
// code takes any system. Errors everywhere: faults::InputError for bad input.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "traces/commands/prove/prover.h"
#include "traces/commands/replay.h"
#include "traces/commands/system.h"
#include "traces/fuzz/evidence.h"
#include "traces/runs/recipe.h"
#include "traces/search/seeds/sweep.h"

namespace runs {

// What happened in a run.
struct Played {
  traces::Trace trace;  // the recipe with its verdict
  commands::Counted counted = {};
  std::vector<faults::Outcome> outcomes = {};  // for each fault of the plan
  traces::BlindSpots blind_spots = {};
  traces::Comparison compared = {};          // with the trace that was its recipe
  std::optional<aim::Seen> seen = {};        // for Replay::watched
  std::optional<orders::Record> order = {};  // for Replay::steering
  std::optional<story::Story> story = {};    // for Replay::tells
};

// What a sweep or campaign keeps of that. `is_compared`: see fuzz::Task.
fuzz::Result result_of(const Played& played, bool is_compared);

struct PlayedSeed {
  fuzz::Result result;
  std::optional<aim::Seen> seen = {};  // of an aimed task
};

// What a command has chosen about the recipes of seeds.
struct Selection {
  std::vector<std::string> scenarios = {};  // to which fuzz::Task::scenario refers
  bool has_no_faults = false;
  std::optional<faults::Plan> plan = {};  // in place of what a seed draws
  std::string workload_file = {};         // likewise; empty: none
};

// A situation that a share of the seeds of a sweep must reach, and at least one.
struct Quota {
  std::string situation;
  unsigned percent = 0;
};

// One run whose events are printed.
struct Showing {
  std::uint64_t seed = 1;
  const traces::Trace* trace = nullptr;  // in place of the seed
  std::string file = {};                 // of that trace; empty: it has none
  commands::Shown shown = {};
};

struct System : commands::System {
  System();

  // The recipe of a task, without a verdict. It has the faults of Task::aimed, if that is set.
  // Called in a process of its own, as play() is.
  virtual traces::Trace draw(const fuzz::Task& task) const = 0;
  // Errors: faults::InputError if the recipe does not fit this system.
  virtual Played play(const Replay& replay) const = 0;

  // Seeds.

  std::shared_ptr<const fuzz::Aiming> aiming = {};  // null: it has no aimed search
  bool has_orders = false;                          // play() honours Replay::steering
  bool plays_forks = false;                         // play_seed() honours Task::forks
  std::vector<Quota> quotas = {};
  void aim_at(aim::Targets targets);
  // The system whose seeds are drawn in this way. Ownership: this one outlives it. By default only
  // the scenarios may be chosen.
  virtual std::shared_ptr<const System> select(const Selection& selection) const;
  // By default it plays what draw() returns, and reports no coverage for a guided search.
  virtual PlayedSeed play_seed(const fuzz::Task& task, bool from_second_0) const;
  // Equal for the seeds that share a start-up. Null: this one shares none.
  virtual std::optional<std::uint64_t> start_up_of(std::uint64_t /*seed*/) const { return {}; }
  // Makes the snapshot of that start-up, in this process.
  virtual void prepare_seed(std::uint64_t /*seed*/) const {}
  // After that, just before the worker of an aimed task is forked.
  virtual void prepare_aimed(const fuzz::Task& /*task*/) const {}
  // Frees what that has made. REQUIRES: no aimed run is under way.
  virtual void end_aimed() const {}
  // As fuzz::Subject::program and ::request.
  std::vector<std::string> worker_command = {};
  virtual std::string request_for(const fuzz::Task& /*task*/) const { return {}; }
  // For a seed whose two runs have differed. Empty: it cannot tell more than their digests.
  virtual std::string where_runs_differ(std::uint64_t /*seed*/) const { return {}; }
  // The run of a seed without faults, and which single faults it must survive; by default all.
  virtual commands::FaultSpace fault_space(std::uint64_t seed) const;

  // What is known before any search.

  fuzz::Evidence evidence = {};
  std::optional<fuzz::Result> failed_run = {};  // of a run without faults
  // Why it cannot even start. A sweep then tries no seed, because each would fail in the same way.
  std::optional<fuzz::Failure> set_up_failure = {};

  // Rows, for explanations. Both are in the JSON of traces/rows, and null if there is none.
  bool has_rows = false;
  using RetellingWithRows =
      std::function<std::string(commands::Retold&, const faults::Json& history)>;
  // As tell(), and reads the databases after each commit. REQUIRES: has_rows.
  virtual std::optional<std::string> tell_with_rows(const traces::Trace& /*trace*/,
                                                    const std::string& /*trace_file*/,
                                                    const RetellingWithRows& /*write*/) const {
    return std::nullopt;
  }
  virtual faults::Json rows_named_in(const traces::Trace& /*failure*/) const { return {}; }

  // Words.

  std::string file = {};     // that describes it; empty: it is compiled in
  std::string command = {};  // that runs it, without a seed; empty: `program run`
  std::string content = {};  // a text that changes when it does
  // Where reports place a finding. `trace`: its trace, which may be null. Empty: in `file`.
  std::function<fuzz::SourcePlace(const fuzz::FindingView&, const traces::Trace* trace)> place_of =
      {};
  // Runs in this process, so that a debugger can follow it. By default it prints only the verdict.
  virtual commands::Replayed show(const Showing& showing) const;
  // As retold(), but in this process. By default it plays the trace with Replay::tells.
  virtual std::optional<std::string> tell(const traces::Trace& trace, const std::string& trace_file,
                                          const commands::Retelling& write) const;
  // True for the scenario of a stored trace that belongs to another system in the same folder.
  virtual bool is_of_another(const faults::Json& /*scenario*/) const { return false; }

  // The released interface, as adapters to all of the above.

  fuzz::Subject subject(const std::vector<std::string>& chosen) const final;
  std::function<std::string()> run_of(const traces::Trace& trace,
                                      const traces::RunHow& how) const final;
  std::optional<std::string> retold(const traces::Trace& trace, const std::string& trace_file,
                                    const commands::Retelling& write) const override;
  std::string build() const override;
  std::string content_of(const std::string& scenario) const override;
  std::string trace_of_dead(const std::string& scenario, std::uint64_t seed,
                            const std::string& message) const override;
  std::string trace_name(const std::string& what, std::uint64_t seed) const override;
  std::string reproduce(const fuzz::SeedOf& run, fuzz::Kind kind) const override;
  fuzz::ReportContext context(const fuzz::Overview& overview) const override;
  void prepare_shrinking(traces::Trace& trace, traces::ShrinkingOptions& options) const override;
  std::string sizes(const traces::RecipeSize& before, const traces::RecipeSize& after,
                    bool whole) const override;
  std::optional<std::string> parting(const terminal::TraceFile& a,
                                     const terminal::TraceFile& b) const override;
  faults::Json present_hosts() const override;
};

// Null: it implements only the released interface.
const System* as_own(const commands::System& system);
// The caller keeps the ownership.
std::shared_ptr<const System> borrowed(const System& system);
// System::draw(), in another process. Errors: std::runtime_error if that dies.
traces::Trace drawn_apart(const System& system, const fuzz::Task& task);
// System::evidence, with System::checks.
fuzz::Evidence evidence_of(const commands::System& system);
// System::failed_run.
std::optional<fuzz::Result> failed_run_of(const commands::System& system);

}  // namespace runs
