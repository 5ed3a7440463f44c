// S77: workers and cashiers poll sooner while work waits, and otherwise at their usual rate.
// Polling too often uses up the provider's rate limit, and too seldom lets a backlog grow for
// longer than a universe lasts.
//
// Oracle: what each loop has fetched, and the calls under way. Blind: the usual rate itself.
#pragma once

#include <array>
#include "properties/monitors/monitor.h"
#include "system/lottery/worker/tracepoints.h"

namespace properties {

class Polling final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Poller {
    bool is_paused = false;
    bool has_more = false;
    bool is_draining = false;
    simnet::Duration earliest{};  // end of the pause
    simnet::Duration latest{};
    // Of the loops that lease calls.
    bool has_backlog = false;
    std::int64_t calls = 0;
  };
  struct Process {
    std::map<lottery::Loop, Poller> loops;
    std::int64_t winners_batch = 200;
  };

  Poller& poller(const Context& context, lottery::Loop loop) {
    return processes_.of(context.host).loops[loop];
  }
  void on_paused(const Context& context, const lottery::LoopPaused& paused);
  void on_fetched(const Context& context, const lottery::LoopFetched& fetched);
  void on_slot(const Context& context, const lottery::SlotStep& step);
  void on_timed(const Context& context, const lottery::WinnersTimed& timed);
  void end_pause(const Context& context, lottery::Loop loop);

  PerProcess<Process> processes_;
};

}  // namespace properties
