// The rules of S61 for what a leader sends to one follower (paper section 5.3, thesis section
// 10.2.1): nothing twice without a reason, and nothing later than the window allows.
#pragma once

#include <set>

#include "properties/lottery/monitors/raft/raft_step.h"

namespace properties {

class RaftPipeline {
 public:
  RaftPipeline(raft::NodeId to, raft::Index next) : to_(to), next_(next) {}

  void take_input(const RaftStep& step);
  void judge_output(RaftStep& step);

  raft::Progress progress(const RaftStep& step) const;
  raft::Index match() const { return match_; }
  bool counts() const { return counts_; }
  bool is_heard(const RaftStep& step) const { return silent_ticks_ < step.options->election_ticks; }
  std::uint64_t read_round() const { return read_round_; }

 private:
  enum class Phase : std::uint8_t { may_probe, has_probed, streams, gets_snapshot };

  void on_rejection(const RaftStep& step);
  void on_heartbeat_reply(const RaftStep& step);
  void judge_append(RaftStep& step, const raft::Message& append);
  void probe_after(raft::Index index);
  bool is_open(const RaftStep& step) const;
  bool owes_entries(const RaftStep& step) const;

  raft::NodeId to_;
  raft::Index next_;
  raft::Index match_ = 0;
  raft::Index snapshot_ = 0;  // the least index that the one under way has
  Phase phase_ = Phase::may_probe;
  std::set<raft::Index> in_flight_;  // the last entry of each append
  bool owes_question_ = true;        // how far the logs match
  bool owes_commit_ = false;
  bool counts_ = true;
  std::uint32_t silent_ticks_ = 0;
  std::uint64_t read_round_ = 0;
};

}  // namespace properties
