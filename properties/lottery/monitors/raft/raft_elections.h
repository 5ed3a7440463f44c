// The rules of S61 for terms, votes and roles (paper section 5.2; thesis
// sections 3.10, 4.2.3, 9.6).
#pragma once

#include <map>

#include "properties/lottery/monitors/raft/raft_step.h"

namespace properties {

class RaftElections {
 public:
  // `must_resign`: see RaftLeading.
  void judge(RaftStep& step, bool must_resign);

 private:
  void on_tick(RaftStep& step);
  void on_message(RaftStep& step);
  void on_request(RaftStep& step);
  void on_regain(const RaftStep& step);
  void follow_nobody(raft::Term term);
  void campaign(RaftStep& step, raft::Role role, bool is_forced);
  void count_votes(RaftStep& step);

  RaftState expected_;  // after this step: role, term, vote, leader and election timer
  std::map<raft::NodeId, bool> votes_;
  std::optional<raft::Core::LogEnd> lost_end_;
};

}  // namespace properties
