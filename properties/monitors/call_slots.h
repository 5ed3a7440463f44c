// S72: workers and cashiers count their free call slots correctly. A slot that leaks
// may stop payments only after a universe has ended.
//
// Oracle: the calls and reservations under way. Blind: how the limit follows the bank; the breaker
// (S43).
#pragma once

#include <array>
#include "properties/monitors/monitor.h"
#include "system/lottery/worker/tracepoints.h"

namespace properties {

class CallSlots final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Slots {
    std::int64_t used = 0;
    bool has_backlog = false;
  };

  PerProcess<std::array<Slots, 2>> slots_;  // of the worker and of the cashier
};

}  // namespace properties
