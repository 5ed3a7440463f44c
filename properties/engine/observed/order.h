// An order says which requests of a run meet, and in which order their steps take effect. It is the
// member `order` of a trace's scenario. docs/explanation/orders.md explains the terms.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "faults/input.h"

namespace orders {

inline constexpr const char* kOrderMember = "order";
inline constexpr std::size_t kMostMembers = 4;
inline constexpr std::size_t kMostTurns = 5000;
// With more, one run for each step takes minutes.
inline constexpr std::size_t kLongRequest_steps = 32;

// A request or a job that takes part.
struct Member {
  std::string operation;    // of a job: "MACHINE: OPERATION", with that of its first call
  std::int64_t number = 1;  // among the requests with this operation that Order::only lets through
  bool is_duplicate = false;  // it is the copy of that request which a fault of the plan sends

  bool operator==(const Member&) const = default;
};

struct Order {
  // The machines whose calls are requests.
  std::vector<std::string> clients;
  std::vector<std::string> providers = {};
  // Patterns as for fnmatch(3), for the operation, the text or the sender of a request. Empty: all.
  std::vector<std::string> only = {};
  std::vector<Member> members = {};     // empty: all requests run one at a time
  std::int64_t wait_ms = 0;             // from the first member on, for the others
  std::vector<std::size_t> turns = {};  // indices in `members`; the gate chooses any further ones
  // Each statement of a message is a step, and so is the commit of one outside a transaction. In
  // the traces of release b3eeac86, all that is sent together is one step.
  bool splits = false;
  std::vector<std::string> whole = {};  // operations that are not split all the same
  // A call with one of these operations that is made for no request begins a job.
  std::vector<std::string> jobs = {};
  // Unless it is 0, there is one further step, in which only this much time passes.
  std::int64_t pause_ms = 0;
  // The call that is due in this turn waits until its request has sent no other for a second.
  std::optional<std::size_t> slow_turn = {};

  // In `turns`, it stands for that step.
  std::size_t clock() const { return members.size(); }
};

faults::Json to_json(const Order& order);
// Null: the scenario has none. Errors: faults::InputError.
std::optional<Order> order_in(const faults::Json& scenario, const std::string& where = "scenario");

}  // namespace orders
