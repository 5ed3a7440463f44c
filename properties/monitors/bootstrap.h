// S81: bootstrap needs every initial voter, and a replica with a replaced disk does not count as
// one. See system/replica/founders.h. Otherwise a mistake here would show only after most disks are
// lost.
//
// Oracle: what a replica has found on its disk, and what the others have answered. Blind: the later
// return of its vote (S66).
#pragma once

#include "properties/monitors/monitor.h"
#include "system/replica/tracepoints.h"

namespace properties {

class Bootstrap final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Process {
    raft::NodeId self = raft::kNobody;
    std::set<raft::NodeId> voters;
    replica::Founding known;  // number 0: it has to draw one
    bool has_file = false;
    bool has_saved = false;  // since its standing was last known
    bool is_starting = false;
    std::map<raft::NodeId, replica::Founding> answers;  // of this survey
    bool lacks_leave = false;
  };

  static replica::Founding after_survey(const Process& own);
  void on_standing(const Context& context, const replica::Founding& told, Process& own);

  PerProcess<Process> processes_;
};

}  // namespace properties
