// The rules of S61 for one term of a leader: commits, heartbeats, check-quorum and leadership
// transfer (paper section 5.4.2; thesis sections 3.10, 4.2.2 and 6.2).
#pragma once

#include <map>

#include "properties/lottery/monitors/raft/raft_pipeline.h"

namespace properties {

class RaftLeading {
 public:
  explicit RaftLeading(RaftStep& election);

  void judge(RaftStep& step);
  // It has lost its majority, or has committed its own removal.
  bool must_resign() const { return must_resign_; }
  bool has_confirmed(const RaftStep& step, std::uint64_t read_round) const;
  void require_heartbeats(RaftStep& step, bool are_due) const;

 private:
  void adopt_members(const RaftStep& step, raft::Index next);
  void judge_commit(RaftStep& step);
  void judge_tick(RaftStep& step);
  void judge_transfer(RaftStep& step);
  template <class Predicate>
  bool has_majority(const RaftStep& step, bool with_itself, Predicate predicate) const;

  std::map<raft::NodeId, RaftPipeline> followers_;
  raft::Index saved_ = 0;
  raft::Index saving_ = 0;
  std::uint32_t ticks_ = 0;
  raft::NodeId successor_ = raft::kNobody;
  std::uint32_t transfer_until_tick_ = 0;
  bool must_resign_ = false;
};

}  // namespace properties
