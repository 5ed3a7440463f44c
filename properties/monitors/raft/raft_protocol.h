// S61: every step of a Raft node follows the protocol. S20 sees a wrong step only if faults turn it
// into a lost entry, and never one that merely costs a timeout, because Raft repairs itself.
//
// Oracle: the rules of the paper and the thesis, and system/raft's flow control, applied to the
// node's inputs. Blind: which messages are malformed (S59); the data of entries (S20); a node after
// its first wrong step.
#pragma once

#include "properties/monitors/monitor.h"
#include "properties/monitors/raft/raft_elections.h"
#include "properties/monitors/raft/raft_following.h"
#include "properties/monitors/raft/raft_reads.h"

namespace properties {

class RaftProtocol final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override;

 private:
  struct Node {
    explicit Node(const raft::Started& started) : options(started.options), following(started) {}
    void judge(RaftStep& step);

    raft::Options options;
    RaftElections elections;
    RaftFollowing following;
    std::optional<RaftLeading> leading;
    RaftReads reads;
  };

  std::map<raft::NodeId, Node> nodes_;
  Node* called_ = nullptr;
  RaftStep step_;
};

}  // namespace properties
