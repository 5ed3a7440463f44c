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
  }
}

}  // namespace properties
