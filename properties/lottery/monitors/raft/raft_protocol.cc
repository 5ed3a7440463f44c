// S61: every step of a Raft node follows the protocol. S20 sees a wrong step only if faults turn it
// into a lost entry, and never one that merely costs a timeout, because Raft repairs itself.
//
// Oracle: the rules of the paper and the thesis, and system/raft's flow control, applied to the
// node's inputs. Blind: which messages are malformed (S59); the data of entries (S20); a node after
// its first wrong step.
#include "properties/lottery/monitors/monitor.h"
#include "properties/lottery/monitors/raft/raft_elections.h"
#include "properties/lottery/monitors/raft/raft_following.h"
#include "properties/lottery/monitors/raft/raft_reads.h"

namespace properties {

class RaftProtocol final : public Monitor {
 public:
  void on_tracepoint(const Context& context, const probe::Tracepoint& point) override {
    if (const auto* started = point.as<raft::Started>()) {
      nodes_.insert_or_assign(started->options.id, Node(*started));
    } else if (const auto* called = point.as<raft::Called>()) {
      const auto node = nodes_.find(called->core.id());
      called_ = node == nodes_.end() ? nullptr : &node->second;
      if (called_ != nullptr) {
        step_.begin(*called, called_->options);
      }
    } else if (const auto* message = point.as<raft::Message>();
               message != nullptr && called_ != nullptr) {
      step_.sent.push_back(*message);
    } else if (const auto* returned = point.as<raft::Returned>();
               returned != nullptr && called_ != nullptr) {
      step_.end(*returned);
      std::exchange(called_, nullptr)->judge(step_);
      if (step_.broken == nullptr) {
        checked();
        return;
      }
      report(context, step_.broken,
             sentence_of("term {}, last entry {}", as_term(step_.after.term),
                         as_entry(step_.after.end.index)));
      nodes_.erase(returned->core.id());
    }
  }

 private:
  struct Node {
    explicit Node(const raft::Started& started) : options(started.options), following(started) {}
    void judge(RaftStep& step) {
      if (leading && step.after.term == step.before.term) {
        leading->judge(step);
      }
      elections.judge(step, leading && leading->must_resign());
      if (!step.after.leads()) {
        leading.reset();
      } else if (!leading) {
        leading.emplace(step);
      }
      following.judge(step);
      reads.judge(step, leading ? &*leading : nullptr);
      for (const raft::Message& message : step.sent) {
        using enum raft::MessageKind;
        step.require(step.before.leads() || (message.kind != append && message.kind != heartbeat),
                     "only a leader sends appends and heartbeats");
      }
    }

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

template Checker make_property<RaftProtocol>(const SharedEvidence&);

}  // namespace properties
