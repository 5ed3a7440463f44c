// The rules of S61 for ReadIndex (thesis section 6.4): each read gets one answer, as soon as a
// majority has confirmed the leader after the read came, and no sooner.
#pragma once

#include <map>
#include <set>
#include <tuple>

#include "properties/lottery/monitors/raft/raft_leading.h"

namespace properties {

class RaftReads {
 public:
  // `leading`: null if the node does not lead after this step.
  void judge(RaftStep& step, const RaftLeading* leading);

 private:
  struct Asked {
    raft::NodeId by = raft::kNobody;
    std::uint64_t id = 0;
    std::optional<raft::Index> index = {};  // null until the leader has committed in its term
    std::uint64_t round = 0;                // that confirms it
  };
  struct Forwarded {
    std::uint64_t id = 0;
    std::uint32_t ticks = 0;
  };
  // For whom, the id, and the index; null: the read has failed.
  using Answer = std::tuple<raft::NodeId, std::uint64_t, std::optional<raft::Index>>;

  void lead(RaftStep& step, const RaftLeading& leading);
  void forward(RaftStep& step);
  void take_answers(RaftStep& step);

  std::vector<Asked> asked_;
  std::map<std::uint64_t, Forwarded> forwarded_;  // by the id in the message
  std::multiset<Answer> due_;
  std::uint64_t round_ = 0;
};

}  // namespace properties
