// S72: workers and cashiers count their free call slots correctly. A slot that leaks
// may stop payments only after a universe has ended.
//
// Oracle: the calls and reservations under way. Blind: how the limit follows the bank; the breaker
// (S43).
#include <array>

#include "properties/lottery/monitors/monitor.h"
#include "system/lottery/worker/tracepoints.h"

namespace properties {

class CallSlots final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    using enum lottery::SlotStep::Kind;
    const auto* step = point.as<lottery::SlotStep>();
    if (step == nullptr) {
      return;
    }
    Slots& own = slots_.of(context.host).at(step->is_cashier ? 1 : 0);
    const char* const who = step->is_cashier ? "cashier" : "worker";
    own.used += step->kind == reserved || step->kind == began   ? 1
                : step->kind == released || step->kind == ended ? -1
                                                                : 0;
    require(context,
            step->is_draining ? step->free == 0
            : step->is_breaker_closed
                ? step->free == std::max<std::int64_t>(0, step->limit - own.used)
                : step->free <= 1,
            "the free slots are the limit less those in use", who);
    require(context, step->kind != denied || step->free == 0, "an order gets a slot if one is free",
            who);
    if (step->kind == denied || step->kind == leased) {
      own.has_backlog = step->unused == 0;
    } else if (step->kind == ended && step->free > 0 && step->free >= step->limit / 4) {
      own.has_backlog = false;
    }
    require(context, step->has_backlog == own.has_backlog,
            "calls that found no slot are fetched when a quarter of the slots is free", who);
  }

 private:
  struct Slots {
    std::int64_t used = 0;
    bool has_backlog = false;
  };

  PerProcess<std::array<Slots, 2>> slots_;  // of the worker and of the cashier
};

template Checker make_property<CallSlots>(const SharedEvidence&);

}  // namespace properties
