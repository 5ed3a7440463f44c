#include "properties/replication/voters_vote.h"

#include "system/replica/events.h"

namespace properties {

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
    expect(replica.may_vote || replica.excused, final.at, [&] {
      return "node " + std::to_string(replica.node) +
             " lost its vote for good, although its disk kept its promises or was lost as a whole";
    });
    const auto doubted = doubted_at_.find(replica.node);
    const bool is_doubted = doubted != doubted_at_.end();
    expect(!is_doubted, is_doubted ? doubted->second : final.at, [&] {
      return "node " + std::to_string(replica.node) +
             " started without its vote, although no fault had damaged its disk";
    });
  }
}

}  // namespace properties
