// S62: a replica saves, reports and compacts what Raft decides, without delay. The events that S20
// relies on are checked here.
//
// Oracle: the state of the core after each call. Blind: delays after a pause or a clock drift.
#pragma once

#include "properties/monitors/monitor.h"
#include "system/lottery/ledger/tracepoints.h"
#include "system/replica/tracepoints.h"

namespace properties {

class ReplicaDriver final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Process {
    lottery::LedgerConfigured configured;
    std::optional<simnet::Duration> ready_since;
    std::optional<simnet::Duration> ticked_at;
    std::optional<simnet::Duration> tick;  // the interval
    std::optional<raft::Index> cut_from;   // the log's first index before a compaction
    // As its events have said.
    raft::HardState hard_state;
    raft::Term elected = 0;
    raft::Index last_index = 0;
    raft::Index commit = 0;
    bool is_trusted = true;
  };

  void on_call(const Context& context, const raft::Called& called, Process& own);
  void on_settled(const Context& context, const replica::Settled& settled, Process& own);
  void judge_compaction(const Context& context, const replica::Settled& settled, Process& own);

  PerProcess<Process> processes_;
};

}  // namespace properties
