// What the engine plays: machines and a scene in a simulated world, and when faults strike them.
// Each system that runs on the engine makes one. The members that Trial has too mean the same.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "properties/engine/observed/targets.h"
#include "properties/engine/processes/shared_memo.h"
#include "properties/engine/runs/branch.h"
#include "traces/trial/trial.h"

namespace aim {
class Watch;
}  // namespace aim

namespace trial {

class Boots;

class ReferenceRuns;
struct Inquiry;

// For machines that run unchanged programs. Their runs are slow, and what they print is not ours.
// The scenes of such a setup are ProgramScenes (program_scene.h).
struct Programs {
  std::string member;  // of the scenario in each trace
  faults::Json noted;  // its value, which says where the programs come from
  traces::Redactor redactor = {};
  std::shared_ptr<Boots> boots = {};  // null: each run starts up by itself
  bool may_prolong_faults = false;    // so that a long fault of a given plan has its whole length
  // For the answers of reference runs (reference_runs.h). Null: its scenes ask for none.
  std::shared_ptr<traces::SharedMemo> memo = {};
  // Of one run.
  std::shared_ptr<ReferenceRuns> references = {};
  std::shared_ptr<Inquiry> inquiry = {};
};

struct Setup {
  std::string name;
  std::string about = {};
  std::function<std::unique_ptr<Scene>(Run&)> begin = {};
  // Draws the steps of a seed, or of a branch of it. Empty: it takes no steps.
  std::function<std::vector<Step>(simnet::Random&, const fuzz::Branch&)> steps = {};
  std::chrono::seconds lasts{60};
  std::chrono::seconds calm{60};
  std::chrono::milliseconds faults_from{0};
  std::optional<std::vector<faults::Kind>> kinds = {};
  std::optional<faults::Plan> plan = {};
  std::vector<Sometimes> sometimes = {};
  story::Narration narration = {};
  bool may_fork = false;
  std::optional<Programs> programs = {};
  std::shared_ptr<const aim::Targets> watched = {};        // whose calls Play::seen gets
  std::function<void(const aim::Watch&)> on_watched = {};  // is called when that has got them

  Boots* boots() const { return programs ? programs->boots.get() : nullptr; }
};

}  // namespace trial
