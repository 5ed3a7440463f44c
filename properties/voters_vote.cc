#include "properties/voters_vote.h"

namespace properties {

void VotersVote::at_end(const FinalState& final, const Reference&) {
  if (!final.healed) {
    return;
  }
  for (const FinalReplica& replica : final.replicas) {
    expect(replica.may_vote || replica.excused, final.at, [&] {
      return "node " + std::to_string(replica.node) +
             " lost its vote for good, although its disk kept its promises or was lost as a whole";
    });
    expect(!replica.doubted_at, replica.doubted_at.value_or(final.at), [&] {
      return "node " + std::to_string(replica.node) +
             " started without its vote, although no fault had damaged its disk";
    });
  }
}

}  // namespace properties
