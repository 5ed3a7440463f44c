// Stops a replay at one event of the services.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "properties/universe/watcher.h"

namespace cli {

// The event at which to stop. "N" is the N-th event of the run. "HOST:NAME:N" is the N-th event
// with this name on this host; N may be left out for the first one, and HOST may be * for any host.
// "violation" is the one that first shows that a safety property is violated.
struct BreakAt {
  bool violation = false;
  std::string host;  // empty: any
  std::string name;  // empty: any
  std::uint64_t number = 1;
};

// Errors: faults::InputError.
BreakAt parse_break(const std::string& text);

// Passes events and faults on to another watcher until the breakpoint. With a debugger attached, it
// raises SIGTRAP at that event and then continues. Without one, that event is the last it passes
// on.
class Breakpoint : public properties::Watcher {
 public:
  // `inner` is the other watcher and must outlive this object; it may be null. `then` is called at
  // the event, before anything else happens.
  Breakpoint(BreakAt at, properties::Watcher* inner, std::function<void()> then)
      : wanted_(std::move(at)), inner_(inner), then_(std::move(then)) {}

  void on_event(simnet::Time at, const std::string& host, const env::EventRef& event) override;
  void on_fault(simnet::Time at, const faults::Fault& fault, bool strikes) override;
  void on_violation(simnet::Time at) override;

  bool stopped() const { return stopped_; }
  // Such as "raft.elected on ledger-2 at 3.141593 s, event 215 of all". Empty: the event never
  // came.
  const std::string& met() const { return met_; }

 private:
  bool is_wanted(const std::string& host, std::string_view name);
  void meet(simnet::Time at, const std::string& what);

  const BreakAt wanted_;
  properties::Watcher* const inner_;
  const std::function<void()> then_;
  std::uint64_t events_ = 0;
  std::uint64_t matching_ = 0;
  bool stopped_ = false;
  std::string met_;
};

}  // namespace cli
