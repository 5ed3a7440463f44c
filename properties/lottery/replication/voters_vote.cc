// L11: after healing every voter of the ledger may vote. A replica whose disk forgot a promise must
// not vote until it has been repaired; so without such a fault of its disk, each replica must have
// its vote at the end. And a crash or a loss of power never costs it the vote, not even for a
// while: it would get it back only when all others answer.
//
// Oracle: the log on the disk of each replica, what it says at each start, and the faults.
// Blind: replicas whose disk cannot be read at the end, and universes that were not healed.
#include <map>
#include <set>

#include "properties/lottery/evidence/excuses.h"
#include "properties/lottery/evidence/property.h"
#include "system/replica/events.h"

namespace properties {

class VotersVote final : public Property {
 public:
  explicit VotersVote(Excuses& excuses) : excuses_(excuses) {}

  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;
  void at_end(const FinalState& final, const Reference& reference) override;

 private:
  std::set<std::uint64_t> begun_;     // replicas that have stored a term
  std::set<std::uint64_t> voteless_;  // now
  // When a replica first started without its vote, and without an excuse.
  std::map<std::int64_t, simnet::Time> doubted_at_;
  Excuses& excuses_;
};

void VotersVote::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (const auto* saved = event.as<replica::HardStateSaved>()) {
    begun_.insert(saved->node);
  } else if (const auto* trusted = event.as<replica::LogTrusted>()) {
    voteless_.erase(trusted->node);
  } else if (const auto* opened = event.as<replica::Opened>()) {
    const auto node = static_cast<std::int64_t>(opened->node);
    if (opened->distrusted_up_to == 0) {
      voteless_.erase(opened->node);
    } else if (voteless_.insert(opened->node).second && begun_.contains(opened->node)) {
      if (evidence.may_be_damaged(node)) {
        excuses_.grant(at, Excuse::damaged_replica, evidence.outside);
      } else {
        doubted_at_.emplace(node, at);
      }
    }
  }
}

void VotersVote::at_end(const FinalState& final, const Reference&) {
  if (!final.healed) {
    return;
  }
  for (const FinalReplica& replica : final.replicas) {
    expect(replica.may_vote || replica.excused, final.at,
           "node {} lost its vote for good, although its disk kept its promises or was lost as a "
           "whole",
           as_node(replica.node));
    const auto doubted = doubted_at_.find(replica.node);
    const bool is_doubted = doubted != doubted_at_.end();
    expect(!is_doubted, is_doubted ? doubted->second : final.at,
           "node {} started without its vote, although no fault had damaged its disk",
           as_node(replica.node));
  }
}

template Checker make_property<VotersVote>(const SharedEvidence&);

}  // namespace properties
