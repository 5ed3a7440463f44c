// Tries any system in the simulated world: with the faults that each seed draws, with what its
// users do, and with what must hold. What fails becomes a trace, which can be run again, made small
// and shown as a page. program.h makes a command line of it, holds.h a test of GoogleTest.
//
//   class Shop : public trial::Scene { ... };
//   const trial::Trial kShop{.name = "shop", .begin = [](trial::Run& run) {
//     return std::make_unique<Shop>(run);
//   }};
//
// A scene is an object, made anew for each run, so that nothing is left from one run to the next.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <source_location>
#include <string>
#include <vector>

#include "faults/fault.h"
#include "faults/input.h"
#include "faults/plan.h"
#include "simnet/random.h"
#include "properties/engine/trace/blind_spot.h"
#include "traces/story/story.h"
#include "properties/engine/trace/trace.h"
#include "traces/trial/run.h"

namespace guests {
class Started;
}

namespace trial {

// What a user or an operator does at some moment.
struct Step {
  std::int64_t at_ms = 0;  // virtual time since the start
  std::string what;        // such as "vote"
  faults::Json with = {};  // what else the system needs to know; null: nothing
  bool operator==(const Step&) const = default;
};

// The system in one universe. It is destroyed after all its processes have ended.
class Scene {
 public:
  virtual ~Scene() = default;
  // Does a step of the workload.
  virtual void act(const Step& /*step*/) {}
  // Judges the end: no fault has been active for Trial::calm.
  virtual void end() {}
  // Called when the faults are over.
  virtual void calm_begins() {}
  // For a Compose project: the hashes of the files that have run so far, by their paths.
  virtual faults::Json files() const { return {}; }
  // For a run whose start-up is shared by several seeds (Run::is_starting_up()). The first is its
  // last event. The second comes right after it, and is the first thing that may depend on the
  // seed.
  virtual void start_up_ends() {}
  virtual void seed_begins() {}
  // For the debugger: the guest that runs on this machine now. Null: none.
  virtual guests::Started* guest_of(const std::string& /*machine*/) { return nullptr; }
  // For a Compose project: further members that the trace of a failure notes. Null: none.
  virtual faults::Json notes() const { return {}; }
  // Called last, however the run has ended. Returns what it could not see. `calls`: as far as they
  // were watched.
  virtual traces::BlindSpots review(const std::vector<calls::Call>& /*calls*/) { return {}; }
};

// A situation without which a sweep proves little (Run::reached).
struct Sometimes {
  std::string situation;
  unsigned percent = 0;  // of the seeds that must reach it; in any case one
};

struct Trial {
  std::string name;        // of traces and files: letters, digits, - and _
  std::string about = {};  // one sentence
  // Adds the machines to the run and returns the scene. No process has started yet.
  std::function<std::unique_ptr<Scene>(Run&)> begin;
  // Draws the steps of a universe, in any order. Empty: there are none.
  std::function<std::vector<Step>(simnet::Random&)> steps = {};
  std::chrono::seconds lasts{60};  // faults strike until then, and steps should
  std::chrono::seconds calm{60};   // afterwards everything works for so long
  // The kinds of faults that a seed may draw. Null: all that the machines must survive
  // (docs/reference/fault-plans.md), but kill_process and pause_process.
  std::optional<std::vector<faults::Kind>> kinds = std::nullopt;
  std::vector<Sometimes> sometimes = {};
  // Simpler forms of a step, the simplest first, which shrinking tries in its place. Empty: steps
  // are only removed.
  std::function<std::vector<Step>(const Step&)> simpler = {};
  // The words for its events (Run::happened) and properties, and the tables beside its timeline.
  story::Narration narration = {};
  // True: a run may be resumed in a fork() of its process, which makes explanations and the
  // debugger faster. Guests are copied along. Not for a scene with threads or real files.
  bool may_fork = false;
  // Where SARIF reports place its findings: by default, where its braces stand.
  std::source_location defined_at = std::source_location::current();
  // Whether a user might do this step twice, a millisecond apart, so that `prove` tries that.
  // Empty: no step is repeated.
  std::function<bool(const Step&)> may_repeat = {};
  // True: no step depends on another, or on its time, so `fuzz` may combine and move the steps that
  // several seeds draw. Not for steps that carry unique ids.
  bool may_mix_steps = false;
  std::chrono::milliseconds faults_from{0};  // 0: a twentieth of `lasts`
  // The faults of every seed. Null: each seed draws its own.
  std::optional<faults::Plan> plan = {};
};

}  // namespace trial
