// Decides whose step comes next in one run, and notes which steps conflict. It knows nothing of the
// network or of time.
#pragma once

#include <optional>
#include <span>

#include "properties/engine/observed/record.h"

namespace orders {

// The next step of a member, which waits at the gate.
struct Offer {
  std::size_t member = 0;
  calls::Footprint footprint;
  std::string text = {};       // equal for a call and its repetition; empty: that cannot be told
  bool follows_pause = false;  // the member has slept before it
  std::optional<std::size_t> enabled_by = {};
  bool is_commit = false;         // of a statement outside a transaction
  std::string hidden_steps = {};  // as in HeldCalls
};

class Turns {
 public:
  Turns(const Order& order, const Steering& steering)
      : live_(steering.live ? steering.live
                            : std::make_shared<LiveSchedule>(LiveSchedule{{.turns = order.turns}})),
        lets_polls_go_on_(order.splits),
        grain_(steering.grain) {}

  void begin() { live_->taken = 0; }
  // Returns the member that goes on. Null: the run is redundant. REQUIRES: there is an offer.
  std::optional<std::size_t> take(std::vector<Offer> offers);

  // These say what has turned out about the latest step. REQUIRES: there is one.
  void widen_latest(const calls::Footprint& more) { add_touches(steps_.back().footprint, more); }
  void narrow_latest_to_reads();
  void mark_latest_as_meeting_in_memory() { steps_.back().meets_in_memory = true; }
  void mark_latest_as_refused() { steps_.back().was_refused = true; }
  bool has_latest_a_conflict() const { return !conflicts_of(steps_.size() - 1).empty(); }

  std::size_t size() const { return steps_.size(); }
  std::optional<std::size_t> latest_member() const;
  std::vector<exhaustive::Turn> all() const;
  calls::Footprint all_touches() const;
  // Each Offer::hidden_steps of a step that conflicts with one of another member.
  std::set<std::string> contested_hidden_steps() const;

 private:
  struct Step {
    exhaustive::Turn turn;  // without its conflicts
    calls::Footprint offered;
    calls::Footprint footprint;  // with what has turned out since
    std::string text;
    bool is_retry = false;
    bool was_refused = false;
    bool meets_in_memory = false;  // so it may conflict with any step
    bool is_commit = false;
    std::string hidden_steps = {};
  };

  static bool may_conflict(const Step& a, const Step& b, calls::Grain grain);
  std::vector<std::size_t> conflicts_of(std::size_t step) const;
  bool is_private(const Step& step) const;
  std::vector<std::size_t> futile_steps_before(const Offer& offer) const;
  std::optional<std::size_t> change_since(std::span<const std::size_t> futile) const;

  const std::shared_ptr<LiveSchedule> live_;
  // A prescribed turn is taken although it seems to be in vain, since a replay has no schema.
  const bool lets_polls_go_on_;
  const calls::Grain grain_;
  exhaustive::Processes asleep_;
  std::vector<Step> steps_;
};

}  // namespace orders
