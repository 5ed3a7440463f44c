// The steps of the members of an order: when the world has settled after one, what it has turned
// out to touch, and which comes next. It delays nothing itself.
//
// Invariant: only a member that waits with a held call is chosen.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "properties/engine/observed/race_rows.h"
#include "properties/engine/search/orders/requests.h"
#include "properties/engine/search/orders/turns.h"
#include "simnet/calls/splitting/split_steps.h"

namespace orders {

class Steps {
 public:
  // Ownership: all references outlive it.
  Steps(const Requests& requests, const std::vector<calls::Call>& calls,
        calls::Footprints& footprints, aim::Watch& watch, const Order& order,
        const Steering& steering)
      : requests_(requests),
        calls_(calls),
        footprints_(footprints),
        watch_(watch),
        order_(order),
        steering_(steering),
        turns_(order, steering) {}

  void begin() { turns_.begin(); }
  // Whether every member has its next step ready, has ended, or is blocked.
  bool has_settled() const;
  // A database has answered this call of a member.
  void note_answer(std::size_t call) { answered_.push_back(call); }
  void note_answer(const calls::SplitStep& step, const calls::Answer& answer);
  // This call of a member goes on now, or this step of it.
  void note_release(const Request& member, std::size_t call);
  void note_release(const Request& member, const calls::SplitStep& step);
  // Puts the call of Order::slow_turn behind the others of its member. Call it before offers().
  void delay_slow_call(Request& member);
  // Call it when the world has settled. Returns what the members wait to do.
  std::vector<Offer> offers();
  // The step of Order::pause_ms. Null: the order has none, or it has been taken.
  std::optional<Offer> offer_of_clock() const;
  // The place of the member that takes the next step, or Order::clock(). Null: the run is
  // redundant. REQUIRES: there is an offer.
  std::optional<std::size_t> choose(std::vector<Offer> offers);
  // A job has made this call during the step of Order::pause_ms.
  void note_call_in_pause(std::size_t call) { turns_.widen_latest(footprints_.of(call)); }
  // The latest step has made another member go on, through the memory of their server.
  void note_wake_up() { turns_.mark_latest_as_meeting_in_memory(); }

  // The turns, and what they have left out.
  void add_to(Record& record);
  const Turns& turns() const { return turns_; }
  const std::vector<story::RacingCall>& released() const { return released_; }

 private:
  void note_outcome_of_step();
  std::string operation_of(const HeldCalls& held);
  Offer offer_of(const Request& member);

  const Requests& requests_;
  const std::vector<calls::Call>& calls_;
  calls::Footprints& footprints_;
  aim::Watch& watch_;
  const Order& order_;
  const Steering& steering_;
  Turns turns_;
  std::vector<std::string> operations_;  // of the turns
  HeldCalls step_;                       // the latest
  std::vector<std::size_t> answered_;    // calls of members, since that step
  std::vector<story::RacingCall> released_;
  bool has_paused_ = false;
  std::set<std::size_t> parallel_turns_;
};

}  // namespace orders
