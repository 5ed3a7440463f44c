// What a system under test says about itself. Searches and commands read this; none of them asks
// which system it is.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "properties/engine/runs/evidence.h"
#include "properties/engine/runs/recipe.h"
#include "properties/engine/runs/search_mode.h"
#include "properties/engine/trace/reader.h"

namespace story {
struct Narration;
}

namespace runs {

struct Scenario {
  std::string name;
  std::string content = {};  // a text that changes when the scenario does
  fuzz::SearchMode default_search = fuzz::SearchMode::guided;  // of a campaign
};

struct Property {
  std::string id;     // such as "S3"
  std::string label;  // such as "S3 no-double-charge"
  std::string statement;
};

// A situation that a share of the seeds of a sweep must reach, and at least one.
struct Quota {
  std::string situation;
  unsigned percent = 0;
};

// What a fork of a run's process can continue (processes/snapshot.h).
enum class Forking : std::uint8_t {
  nothing,   // the run has threads or real files
  replays,   // the same recipe, with fewer faults or other random choices
  branches,  // also the branches of Task::forks
};

// Where reports for CI place a finding.
struct SourcePlace {
  std::string file;
  std::uint32_t line = 1;
};

// The files that describe a system which is not compiled in. People edit them and keep the traces
// of their failures. So a stored fault must name its call, and a trace that passes after an edit is
// tried again with its faults aimed anew.
struct Project {
  std::string file;
  std::string member;                     // of `scenario` in a trace: an object that names `file`
  std::string regressions = {};           // the directory whose traces `test` replays first
  std::vector<std::string> changes = {};  // since the trace for which the system was chosen
  // `trace` is that of the failure, and may be null. If empty, failures are placed in `file`.
  std::function<SourcePlace(const fuzz::Failure&, const traces::Trace* trace)> place_of = {};
  // For traces that are read from a file. Release 0.3.0 has stored secrets in them.
  std::function<void(traces::Trace&)> hide_secrets = {};
};

// What runs without faults have shown before any search.
struct Baseline {
  fuzz::Evidence evidence = {};
  std::optional<fuzz::Result> failed_run = {};
  // Why the system cannot start. A sweep then tries no seed, because each would fail alike.
  std::optional<fuzz::Failure> set_up_failure = {};
};

struct Description {
  // For messages and command lines.
  std::string name;
  std::string program;       // as the user has called it
  std::string command = {};  // that runs the system, without a seed; empty: `program run`
  std::string version = {};  // of the code under test; both are empty if it is not ours
  std::string commit = {};
  std::string tool_version = {};  // of drawproof, for reports; empty: a hash of this program

  // Those to which Task::scenario refers. Before System::select(), the default ones.
  std::vector<Scenario> scenarios = {};
  // Where a scenario with a name is the file NAME.json. Empty: --scenario has no choice.
  std::string scenario_directory = {};
  traces::ScenarioReader reader = {};

  // Empty: they are known only when they fail, and each id is a whole sentence.
  std::vector<Property> properties = {};
  std::string purpose = {};  // what reports state as the rule behind such a sentence
  SourcePlace source = {};   // that defines the system; the file may be empty
  std::vector<std::string> probes = {};
  std::vector<Quota> quotas = {};
  std::shared_ptr<const story::Narration> narration = {};  // null: events have no words

  std::shared_ptr<const fuzz::Aiming> aiming = {};  // null: it has no aimed search
  Forking forking = Forking::nothing;
  std::chrono::milliseconds typical_run_time{100};  // of the CPU; the order of magnitude suffices
  // Starts this program again so that it calls serve_task(). Empty: it cannot.
  std::vector<std::string> worker_command = {};

  std::optional<Project> project = {};
  Baseline baseline = {};

  // Commands then make no run that is optional, unless the user asks for it.
  bool has_slow_runs() const { return typical_run_time >= std::chrono::seconds(1); }
  std::vector<std::string> scenario_names() const;
};

}  // namespace runs
