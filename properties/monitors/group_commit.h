// S68: commands enter the log in order, within the limits and delays of group commit.
// system/lottery/ledger/ledger_node.h states them.
//
// Oracle: the commands that the leader has accepted. Blind: delays after a clock fault, and until a
// comparison of clocks has succeeded.
#pragma once

#include <deque>
#include "properties/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/raft/tracepoints.h"

namespace properties {

class GroupCommit final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Waiting {
    lottery::Command command;
    simnet::Duration deadline;
  };
  struct Process {
    std::deque<Waiting> queue;
    std::optional<simnet::Duration> due;  // of the most urgent command
    std::optional<simnet::Duration> may_leave_at;
    std::int64_t in_flight = 0;
    simnet::Duration window_end = simnet::Duration::min();
    std::int64_t in_window = 0;
    bool is_busy = false;
    std::optional<simnet::Duration> compared_at;  // clocks, for which an entry may wait
    bool has_handed_over = false;
    std::optional<simnet::Duration> deposed_at;
  };

  static void on_queued(const Context& context, const lottery::CommandQueued& queued, Process& own);
  static void reschedule(const Context& context, Process& own);
  void on_taken(const Context& context, const lottery::BatchTaken& taken, Process& own);
  void on_call(const Context& context, const raft::Called& called, Process& own);

  PerProcess<Process> processes_;
};

}  // namespace properties
