// The event at which a replay stops.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "simnet/time.h"

namespace commands {

// The event at which to stop. "N" is the N-th event of the run. "HOST:NAME:N" is the N-th event
// with this name on this host; N may be left out for the first one, and HOST may be * for any host.
// "violation" is the one that first shows that a safety property is violated.
struct BreakAt {
  bool violation = false;
  std::string host;  // empty: any
  std::string name;  // empty: any
  std::uint64_t number = 1;
};

// Errors: faults::InputError naming `option`.
BreakAt parse_break(const std::string& text, const std::string& option);

// Counts the events of a run. With a debugger attached, it raises SIGTRAP at the wanted one, and
// the run goes on.
class Break {
 public:
  explicit Break(BreakAt wanted) : wanted_(std::move(wanted)) {}

  // True, for both: this is the moment.
  bool is_event(simnet::Time at, const std::string& host, std::string_view name);
  bool is_violation(simnet::Time at);
  // Call this then. True: no debugger is attached, so the run should stop.
  bool trap() const;

  // Such as "raft.elected on db-2 at 3.141593 s, event 215 of all". Empty: it has not come.
  const std::string& met() const { return met_; }

 private:
  bool meet(simnet::Time at, const std::string& what);

  const BreakAt wanted_;
  std::uint64_t events_ = 0;
  std::uint64_t matching_ = 0;
  std::string met_;
};

}  // namespace commands
