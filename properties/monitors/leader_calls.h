// S69: the leader changes members and hands over safely, and other replicas point to it.
//
// Oracle: the state of the core, which S61 checks, when a call begins and ends. Blind: how long a
// change takes; why one fails in a process that has handed over before.
#pragma once

#include "properties/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/raft/tracepoints.h"

namespace properties {

class LeaderCalls final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Call {
    const lottery::LedgerCall* call = nullptr;
    simnet::Duration began_at{};
    raft::Term term = 0;
    raft::Index applied = 0;
    std::optional<lottery::MemberChange> change;
    // The error that it gets at once, or an empty word for success. Null: it must be proposed.
    std::optional<std::string> at_once;
    std::optional<simnet::Duration> waits_until;  // for an election
  };
  struct Process {
    std::vector<Call> calls;
    bool must_transfer = false;
    std::optional<simnet::Duration> hands_over_since;  // for the first time
  };

  static std::optional<std::string> answer_at_once(const Context& context,
                                                   const lottery::CallBegan& began,
                                                   const lottery::MemberChange& change);
  void on_ended(const Context& context, const Call& call, const lottery::CallEnded& ended);
  void judge_hand_over(const Context& context, const probe::Tracepoint& point);

  PerProcess<Process> processes_;
};

}  // namespace properties
