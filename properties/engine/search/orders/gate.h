// Carries out an order in a running world, by delaying messages and locks. It injects no fault.
//
// Requests pass one at a time. The members of the order are kept back until all have come. Then
// each of their calls that touches data is a step, and waits for its turn. After a step, the gate
// lets the world settle: every member has its next step ready, has ended, or is blocked.
//
// Requests knows whose call it is, Splits how many steps it takes, and Steps whose turn it is. The
// gate only delays and lets through.
//
// Invariants, on which a proof of orders rests:
// - The phases keep their sequence, and no member begins while the others are awaited.
// - A request that has not begun is held, and only what is held is let through.
// - While the turns are taken, each call of a member that touches data is held until its turn.
// - After the last turn, no answer to a member is held.
#pragma once

#include <vector>

#include "properties/engine/search/orders/background.h"
#include "properties/engine/search/orders/first_rows.h"
#include "properties/engine/search/orders/ownership.h"
#include "properties/engine/search/orders/requests.h"
#include "properties/engine/search/orders/splits.h"
#include "properties/engine/search/orders/steps.h"

namespace orders {

class Gate {
 public:
  // Ownership: all references outlive it, and it lives as long as the world runs.
  Gate(simnet::World& world, aim::Watch& watch, const traces::Redactor& redactor, Order order,
       Steering steering);
  Gate(const Gate&) = delete;
  Gate& operator=(const Gate&) = delete;
  ~Gate() = default;

  // For aim::Watch::also_tell().
  void on_call(const calls::Live::Passing& passing);

  // Call it when a final service makes a call.
  void on_final_check();

  // For a copy of the run that is thrown away: nothing more is let through.
  void stop() { is_stopped_ = true; }

  // For the scene to fill in. Null: the order is one of release b3eeac86.
  DatabaseReport* database_report() { return order_.splits ? &databases_ : nullptr; }

  bool is_redundant() const { return record_.is_redundant; }
  // With all turns that were taken.
  Order order() const;
  Record record();
  story::Race race();

 private:
  void enter(Phase next);
  Request* member_woken_by(const Request* served, std::size_t call);
  Request* owner_of(const calls::Live::Passing& passing);
  void add_call(Request& request, const calls::Live::Passing& passing);
  void hold(Request& request, const calls::Live::Passing& passing);
  void on_answer(const calls::Live::Passing& passing);
  void release_first(Request& request);
  void release_step(Request& member, const HeldCalls& held);
  std::optional<std::size_t> enabling_turn_for(const Request& request) const;
  void admit();
  void begin_turns();
  void tick_soon();
  void tick();
  void take_turn();
  void release_chosen(Request& chosen);
  void pause();
  void finish_turns();
  bool is_overdue(const Request& request) const;
  void follow_rows();
  calls::Footprints final_footprints() const;

  simnet::World& world_;
  aim::Watch& watch_;
  const traces::Redactor& redactor_;
  const std::vector<calls::Call>& calls_;
  const Order order_;
  const Steering steering_;
  Requests requests_;
  // Those without a schema decide what a step is, so that a replay has the same steps.
  calls::Footprints footprints_;
  calls::Footprints informed_footprints_;
  DatabaseReport databases_;
  FirstRows first_rows_{calls_, databases_};
  std::unique_ptr<calls::Narrowing> narrowing_;  // of `informed_footprints_`; may be null
  Ownership ownership_{calls_, footprints_};
  Splits splits_;
  Steps steps_;
  Phase phase_ = Phase::gathering;
  Record record_;
  Background background_{calls_};
  std::optional<story::RacePause> pause_;
  std::int64_t pauses_until_us_ = 0;
  bool has_final_check_begun_ = false;
  bool is_ticking_ = false;
  bool is_stopped_ = false;
};

}  // namespace orders
