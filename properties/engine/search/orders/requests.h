// The requests of a run, and which one a call belongs to. It delays nothing itself.
//
// Only one request moves at any time, so a call that a server makes belongs to that one. This is
// wrong if a background job of the same machine calls at that moment. The run is then still a real
// one, but the search may miss some orders.
//
// Invariants: each place in the order has at most one request. A request that has ended gets no
// further call.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/engine/search/aimed/watch.h"
#include "properties/engine/search/orders/request.h"

namespace orders {

// Of an order. They follow each other in this sequence.
enum class Phase : std::uint8_t { gathering, taking_turns, done };

class Requests {
 public:
  // Ownership: all references outlive it.
  Requests(simnet::World& world, aim::Watch& watch, const traces::Redactor& redactor,
           const Order& order);

  // Whether the calls of this host are requests: it is a client or a provider.
  bool sends_requests(simnet::HostId host) const {
    return clients_.contains(host) || providers_.contains(host);
  }
  const std::set<simnet::HostId>& providers() const { return providers_; }

  // A queued request that begins with this call. It is a member if the order names it, and it has
  // come in time.
  Request& add(const calls::Live::Passing& first, Phase phase);
  // Null: the call is a new request, or is made for none.
  Request* served_by(const calls::Call& call);
  // `served`: as served_by() says.
  bool begins_job(std::size_t call, const Request* served) const;
  // Returns why the calls of two members can no longer be told apart. Null: they can.
  std::optional<std::string> add_call(Request& request, const calls::Live::Passing& passing);
  // The request that has awaited this answer. Null: none has.
  Request* take_answer(std::size_t call);
  // Call it at each tick. A request is still active while its pool opens a further connection.
  void note_logins();
  // Marks the requests that are over, by now, as ended.
  void end_finished(Phase phase);

  const std::deque<Request>& all() const { return all_; }
  const std::vector<Request*>& unfinished() const { return unfinished_; }  // by their arrival
  const std::vector<Request*>& members() const { return members_; }        // null: it has not come
  std::vector<Request*> present_members() const;
  // The one that was let through last. May be null.
  const Request* moving() const { return moving_; }
  void set_moving(Request& request) { moving_ = &request; }

  bool has_job_among_members() const;
  // Whether it is under way, so that `next` must not begin yet.
  bool keeps_waiting(const Request& request, const Request* next) const;
  bool repeats_a_member(const Request& request) const;
  bool has_caller_left(const Request& request) const;
  // Whether the call only brings the request to a server, where it acts through further calls.
  bool is_arrival(const Request& request, std::size_t call) const;
  std::string words_for(const Request& request) const;
  std::int64_t now_us() const;

 private:
  std::optional<Member> name_for(const Request& request, bool is_duplicate);
  bool has_ended(const Request& request, Phase phase) const;

  simnet::World& world_;
  aim::Watch& watch_;
  const traces::Redactor& redactor_;
  const std::vector<calls::Call>& calls_;
  const Order& order_;
  const std::set<simnet::HostId> clients_;
  const std::set<simnet::HostId> providers_;
  std::deque<Request> all_;
  std::vector<Request*> unfinished_;
  std::vector<Request*> members_;
  Request* moving_ = nullptr;
  std::map<std::size_t, Request*> by_call_;          // of the calls that await an answer
  std::map<std::uint64_t, Request*> by_connection_;  // that has used it last
  std::map<std::string, std::int64_t> counted_;      // requests, by operation
};

}  // namespace orders
