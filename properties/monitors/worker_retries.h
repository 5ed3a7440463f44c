// S82: workers and cashiers retry a few times, with pauses, and only what has failed. The ledger
// hands out again whatever they drop, so no outcome depends on it.
//
// Oracle: the result of each try. Blind: a call that is given up too early.
#pragma once

#include "properties/monitors/by_address.h"
#include "properties/monitors/monitor.h"
#include "system/lottery/worker/tracepoints.h"

namespace properties {

class WorkerRetries final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Call {
    simnet::Duration began_at{};
    std::int64_t tries = 0;
    std::optional<simnet::Duration> due = {};  // of the next try
  };
  using Calls = ByAddress<Call>;

  static void on_ended(const Context& context, const lottery::TryEnded& ended, Calls& calls);

  PerProcess<Calls> calls_;
};

}  // namespace properties
