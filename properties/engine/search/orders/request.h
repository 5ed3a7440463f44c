// A request of a client, or a job, with the calls that are made for it, and the means to delay
// them.
#pragma once

#include <deque>
#include <optional>
#include <set>

#include "properties/engine/observed/order.h"
#include "simnet/calls/live.h"

namespace orders {

class SplitCalls;

// Calls that wait on one connection, or a lock that waits. They go on together, unless they are
// split.
struct HeldCalls {
  std::vector<std::size_t> calls;
  simnet::EndId callee_end = 0;
  std::shared_ptr<guests::LockAttempt> lock = {};
  bool follows_pause = false;
  bool is_slow = false;                        // as for Order::slow_turn
  std::optional<std::size_t> enabled_by = {};  // a turn
  std::shared_ptr<SplitCalls> split = {};      // only its next step waits
  std::string hidden_steps = {};               // the operation, if it could not be split fully
};

struct Request {
  enum class State : std::uint8_t { queued, running, ended };

  std::size_t first_call = 0;
  bool is_session = false;                 // a client's own connection to a database
  bool is_job = false;                     // its first call is one of Order::jobs
  bool has_slept = false;                  // since its last call that touches data
  std::optional<Member> name = {};         // null: no order can name it
  std::optional<std::size_t> member = {};  // its place in the order
  State state = State::queued;
  std::int64_t began_us = 0;
  std::int64_t active_us = 0;  // when one of its calls was last sent, let through or answered
  std::vector<std::size_t> calls = {};
  std::set<std::size_t> open = {};      // let through, and not answered
  std::set<simnet::HostId> hosts = {};  // that serve it
  std::deque<HeldCalls> held = {};
  std::vector<simnet::EndId> held_answers = {};  // the ends of their callers

  // The held calls on this connection, behind which a further one would wait. May be null.
  HeldCalls* held_at(const calls::Live::Passing& passing);
  // Counts a call as sent to its callee.
  void note_sent(std::size_t index, const calls::Call& call);
  // Whether it waits for the answer of a database, other than behind a held call.
  bool waits_for_database(const std::vector<calls::Call>& all) const;
  // Whether this host could be working on it now.
  bool is_idle_on(simnet::HostId host, const std::vector<calls::Call>& all) const;
};

// Until let_through(), what is sent to this end does not reach its program.
void hold_back(simnet::World& world, simnet::EndId end);
// REQUIRES: no task of a host is under way.
void let_through(simnet::World& world, simnet::EndId end);

}  // namespace orders
