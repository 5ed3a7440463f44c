// Observes a universe while it runs, for example to write logs. Calls come from within the task
// that caused the event. A watcher must not change anything: a run has the same digest with and
// without one.
#pragma once

#include <string>
#include <string_view>

#include "faults/fault.h"
#include "simnet/time.h"
#include "system/env/env.h"
#include "system/env/event.h"
#include "system/probe/tracepoint.h"
#include "system/rpc/http.h"

namespace properties {

struct Evidence;

class Watcher {
 public:
  virtual ~Watcher() = default;
  // A service on that host emitted an event. The event is valid only during the call.
  virtual void on_event(simnet::Time at, const std::string& host, const env::EventRef& event) = 0;
  // A fault strikes, or a lasting fault ends.
  virtual void on_fault(simnet::Time at, const faults::Fault& fault, bool strikes) = 0;
  // A user's browser got an answer to a request for `target`; null: it got none.
  virtual void on_answer(const std::string& /*target*/, const rpc::HttpResponse* /*answer*/,
                         env::Duration /*took*/) {}
  // The first violation of a safety property, right after the event that shows it.
  virtual void on_violation(simnet::Time) {}
  // Called after an event that folded entries, with rows of the ledger's own books (not of the
  // reference). Valid during the call.
  virtual void on_books(simnet::Time, const Evidence&) {}
  // A process of that host has passed a tracepoint, or hit a coverage probe.
  virtual void on_tracepoint(simnet::Time, const std::string& /*host*/, const probe::Tracepoint&) {}
  virtual void on_probe(simnet::Time, const std::string& /*host*/, std::string_view /*name*/) {}
};

}  // namespace properties
