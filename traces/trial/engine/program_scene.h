// A scene of unchanged programs. It can judge by more than they report: it follows their calls,
// looks at the world between two events, and compares the run with others.
#pragma once

#include <functional>

#include "faults/nemesis.h"
#include "properties/engine/search/aimed/watch.h"
#include "traces/trial/trial.h"

namespace orders {
struct DatabaseReport;
}  // namespace orders

namespace trial {

class ReferenceRuns;

// Why a run is made, if not for its verdict. The scene defines the form of both members.
struct Inquiry {
  faults::Json question;
  faults::Json answer = {};
};

// What the engine lends to such a scene, for the rest of the run.
struct Facilities {
  const traces::Trace& recipe;
  aim::Watch& watch;
  const faults::Nemesis& nemesis;
  ReferenceRuns* references = nullptr;
  Inquiry* inquiry = nullptr;
  orders::DatabaseReport* database_report = nullptr;  // to be filled in
  // For a fork that is thrown away. Ends all faults, and stops whatever observes or steers the run.
  std::function<void()> detach;
};

class ProgramScene : public Scene {
 public:
  // The first comes when the recipe is known, which may be before or after a shared start-up; the
  // second only after that.
  virtual void attach(const Facilities& facilities) = 0;
  virtual void between_events() = 0;
};

}  // namespace trial
