// S66: a replica that cannot trust its disk asks the voters before it votes, and no other one does.
// See system/replica/founders.h.
//
// Oracle: the answers that it got, the cores that gave them, and the faults. Blind: whether the
// witness is right; how many must answer while the members disagree on who votes.
#pragma once

#include "properties/monitors/monitor.h"
#include "system/replica/tracepoints.h"

namespace properties {

class VoteRecovery final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Process {
    std::map<raft::NodeId, replica::Founding> answers;
    std::optional<simnet::Duration> surveyed_at;
    std::vector<std::uint64_t> missing;  // as it has reported
    bool is_open = false;
    bool votes_from_its_disk = false;
    bool is_surveying = false;
    bool has_witness = false;
    std::optional<raft::Index> unwitnessed;  // the end of a log that only copies vouch for
  };

  void on_regain(const Context& context, const raft::Called& called);
  void judge_quorum(const Context& context, const probe::Tracepoint& point);
  void on_survey(const Context& context);

  PerProcess<Process> processes_;
};

}  // namespace properties
