// What follows the events and calls of a run: the recorder of its story, the watch of its calls,
// and the gate that carries out an order.
#pragma once

#include <optional>
#include <string>

#include "faults/nemesis.h"
#include "properties/engine/search/aimed/watch.h"
#include "properties/engine/search/orders/gate.h"
#include "simnet/calls/log.h"
#include "traces/story/recorder.h"
#include "traces/trial/engine/setup.h"
#include "traces/trial/play.h"

namespace trial {

class Observers {
 public:
  // Ownership: `run` outlives it, and each `how` outlives the calls up to the next set_play().
  Observers(Run& run, const Play& how);
  void set_play(const Play& how) { how_ = &how; }

  // These two come before the first event.
  void record(const story::Narration& narration, const faults::Nemesis& nemesis);
  void watch_calls();
  bool needs_calls(const Setup& setup, const traces::Trace& recipe) const;
  // After a snapshot, which is always recorded: goes on recording only for Play::tells.
  void resume_recording(const faults::Nemesis& nemesis);
  // Call it when the recipe is known.
  void connect(const Setup& setup, faults::Nemesis& nemesis, const traces::Trace& recipe);
  void on_fault(const faults::Fault& fault, bool strikes);
  // For a copy of the run that is thrown away. REQUIRES: after watch_calls().
  void stop();
  // Call it before the nemesis is destroyed.
  void disconnect();

  // Whether another order covers this run, so that it may end.
  bool is_redundant() const { return gate_ && gate_->is_redundant(); }
  // Null: the run has no order that wants one.
  orders::DatabaseReport* database_report() { return gate_ ? gate_->database_report() : nullptr; }
  // REQUIRES: after watch_calls().
  aim::Watch& watch();
  // As far as they were watched.
  const std::vector<calls::Call>& calls();
  // At the end: fills in Play::seen and Play::steering, and notes the turns of an order in `trace`.
  void report(const Setup& setup, traces::Trace& trace);
  // REQUIRES: Play::tells. Call it once.
  story::Story tell(const Setup& setup, const traces::Trace& trace,
                    std::vector<Violation> violations);

 private:
  void set_up_gate(orders::Order order);

  simnet::World& world_;
  Run& run_;
  const Play* how_;
  calls::Log calls_;
  story::Recorder recorder_;
  std::optional<aim::Watch> watch_;
  std::optional<orders::Gate> gate_;
  std::string final_state_;  // for orders::Record
  bool is_recording_ = false;
};

}  // namespace trial
