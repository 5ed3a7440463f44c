#include "traces/lottery/commands/breakpoint.h"

namespace cli {

void Breakpoint::on_event(simnet::Time at, const std::string& host, const env::EventRef& event) {
  if (stopped_) {
    return;
  }
  if (break_.is_event(at, host, event.name())) {
    stop();
  }
  if (inner_ != nullptr) {
    inner_->on_event(at, host, event);
  }
}

void Breakpoint::on_tracepoint(simnet::Time at, const std::string& host,
                               const probe::Tracepoint& point) {
  if (!stopped_ && inner_ != nullptr) {
    inner_->on_tracepoint(at, host, point);
  }
}

void Breakpoint::on_violation(simnet::Time at) {
  if (break_.is_violation(at)) {
    stop();
  }
}

void Breakpoint::on_fault(simnet::Time at, const faults::Fault& fault, bool strikes) {
  if (!stopped_ && inner_ != nullptr) {
    inner_->on_fault(at, fault, strikes);
  }
}

}  // namespace cli
