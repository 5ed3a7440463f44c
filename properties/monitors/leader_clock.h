// S74: a leader compares its clock when it has a reason, and stamps entries with the voters'
// median. S34 bounds the error of log time; this judges the steps of
// system/lottery/ledger/ledger_clock.cc.
//
// Oracle: the leader's clock, and what the voters have told it. Blind: whether they have told the
// truth.
#pragma once

#include "properties/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/raft/tracepoints.h"

namespace properties {

class LeaderClock final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Process {
    std::optional<simnet::Duration>
        routine_at;           // the last comparison without a reason, or the start
    bool is_trusted = false;  // its clock, with the correction
    std::int64_t correction_us = 0;
    raft::Term term = 0;  // in which it has last begun anew
  };

  struct SetBack {
    int rounds_behind = 0;  // in a row
    int rounds_led = 0;     // since the last comparison
    std::int64_t log_us = 0;
    raft::Configuration members;
    std::map<raft::NodeId, std::int64_t> clocks_us;  // that were polled in this round
    bool is_agreed = false;
  };

  void judge_set_back(const Context& context, const probe::Tracepoint& point);
  void on_decided(const Context& context, const lottery::SetBackDecided& decided, SetBack& own);
  void on_began(const Context& context, const lottery::ComparisonBegan& began, Process& own);
  void on_compared(const Context& context, const lottery::ClocksCompared& compared, Process& own);
  void on_stamped(const Context& context, const lottery::EntryStamped& stamped, Process& own);

  PerProcess<Process> processes_;
  PerProcess<SetBack> set_backs_;
};

}  // namespace properties
