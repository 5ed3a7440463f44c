// Carries out an order in a running world, by delaying messages and locks. It injects no fault.
//
// Requests pass one at a time. The members of the order are kept back until all have come. Then
// each of their calls that touches data is a step, and waits for its turn. After a step, the gate
// lets the world settle: every member has its next step ready, has ended, or is blocked.
//
// Only one request moves at any time, so a call that a server makes belongs to that one. This is
// wrong if a background job of the same machine calls at that moment. The run is then still a real
// one, but the search may miss some orders.
#pragma once

#include <deque>
#include <map>

#include "traces/calls/footprints.h"
#include "traces/explain/race_rows.h"
#include "traces/search/aimed/watch.h"
#include "traces/search/orders/request.h"
#include "traces/search/orders/turns.h"

namespace orders {

class Gate {
 public:
  // Ownership: all references outlive it, and it lives as long as the world runs.
  Gate(simnet::World& world, aim::Watch& watch, const traces::Redactor& redactor, Order order,
       const Steering& steering);
  Gate(const Gate&) = delete;
  Gate& operator=(const Gate&) = delete;
  ~Gate() = default;

  // For aim::Watch::also_tell().
  void on_call(const calls::Live::Passing& passing);

  // Call it when a final service makes a call.
  void on_final_check();

  bool is_redundant() const { return record_.is_redundant; }
  // With all turns that were taken.
  Order order() const;
  Record record();
  story::Race race();

 private:
  enum class Phase : std::uint8_t { gathering, taking_turns, done };

  // gate.cc: which request a call belongs to, and when a request may begin
  void add_request(const calls::Live::Passing& passing);
  std::optional<Member> name_for(const calls::Call& call, std::size_t index);
  Request* request_served_by(const calls::Call& call);
  void add_call(Request& request, const calls::Live::Passing& passing);
  void hold(Request& request, const calls::Live::Passing& passing);
  void on_answer(const calls::Live::Passing& passing);
  void release_first(Request& request);
  bool has_caller_left(const Request& request) const;
  bool repeats_a_member(const Request& request) const;
  bool has_ended(const Request& request) const;
  void admit();
  void tick_soon();
  void tick();

  // gate_turns.cc
  bool has_settled() const;
  void note_outcome_of_step();
  Offer offer_of(const Request& member);
  void take_turn();
  void finish_turns();

  // gate_record.cc
  std::string words_for(const Request& request) const;
  void note_gaps_of(const Request& request);
  bool is_overdue(const Request& request) const;

  // Whether the call only brings the request to a server, where it acts through further calls.
  bool is_arrival(const Request& request, std::size_t call) const;
  std::int64_t now_us() const;
  std::vector<Request*> present_members() const;

  simnet::World& world_;
  aim::Watch& watch_;
  const traces::Redactor& redactor_;
  const std::vector<calls::Call>& calls_;
  const Order order_;
  const Steering steering_;
  const std::set<simnet::HostId> clients_;
  const std::set<simnet::HostId> providers_;
  calls::Footprints footprints_;
  Turns turns_;
  Phase phase_ = Phase::gathering;
  std::deque<Request> requests_;
  std::vector<Request*> unfinished_;                 // in the order of their arrival
  std::vector<Request*> members_;                    // null: it has not come
  Request* moving_ = nullptr;                        // the one that was let through last
  std::map<std::size_t, Request*> by_call_;          // of the calls that await an answer
  std::map<std::uint64_t, Request*> by_connection_;  // that has used it last
  std::map<std::string, std::int64_t> counted_;      // requests, by operation
  HeldCalls step_;                                   // the latest
  std::vector<std::size_t> answered_;                // calls of members, since that step
  std::vector<story::RacingCall> racing_;
  Record record_;
  bool is_ticking_ = false;
};

}  // namespace orders
