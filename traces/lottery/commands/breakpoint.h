// Stops a replay at one event of the services.
#pragma once

#include <functional>
#include <string>

#include "properties/lottery/universe/watcher.h"
#include "traces/commands/break_at.h"

namespace cli {

// Passes events and faults on to another watcher until the breakpoint. With a debugger attached, it
// raises SIGTRAP at that event and then continues. Without one, that event is the last it passes
// on.
class Breakpoint : public properties::Watcher {
 public:
  // `inner` is the other watcher and must outlive this object; it may be null. `then` is called at
  // the event, before anything else happens.
  Breakpoint(commands::BreakAt at, properties::Watcher* inner, std::function<void()> then)
      : break_(std::move(at)), inner_(inner), then_(std::move(then)) {}

  void on_event(simnet::Time at, const std::string& host, const env::EventRef& event) override;
  void on_fault(simnet::Time at, const faults::Fault& fault, bool strikes) override;
  void on_tracepoint(simnet::Time at, const std::string& host,
                     const probe::Tracepoint& point) override;
  void on_violation(simnet::Time at) override;

  bool stopped() const { return stopped_; }
  const std::string& met() const { return break_.met(); }

 private:
  void stop() {
    then_();
    stopped_ = break_.trap();
  }

  commands::Break break_;
  properties::Watcher* const inner_;
  const std::function<void()> then_;
  bool stopped_ = false;
};

}  // namespace cli
