// The rules of S61 for what a node takes from a leader (paper sections 5.3 and 7), and for what it
// hands to its driver.
#pragma once

#include "properties/lottery/monitors/raft/raft_step.h"

namespace properties {

class RaftFollowing {
 public:
  explicit RaftFollowing(const raft::Started& started);
  void judge(RaftStep& step);

 private:
  void on_append(RaftStep& step);
  void on_heartbeat(RaftStep& step) const;
  void on_snapshot(RaftStep& step);
  void on_ready(RaftStep& step);
  void require_acknowledgement(RaftStep& step, raft::Index index) const;
  void matches_up_to(raft::Index index);
  bool lost_its_vote() const { return distrusted_up_to_ == UINT64_MAX; }

  raft::Index distrusted_up_to_;
  raft::Index compared_;  // with a leader's log, since the vote was lost
  // What the driver has been given.
  raft::HardState saved_state_;
  raft::Index saved_;
  raft::Index handed_;
  std::size_t queued_ = 0;  // messages
};

}  // namespace properties
