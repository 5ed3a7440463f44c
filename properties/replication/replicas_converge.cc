#include "properties/replication/replicas_converge.h"

#include <algorithm>

namespace properties {

void ReplicasConverge::at_end(const FinalState& final, const Reference& reference) {
  if (!final.healed) {
    return;
  }
  for (const FinalReplica& replica : final.replicas) {
    // After a crash the log may have more than was applied again.
    const auto found = reference.replicas().find(replica.node);
    const std::int64_t applied = found == reference.replicas().end()
                                     ? replica.applied_index
                                     : std::min(found->second, replica.applied_index);
    expect(applied >= reference.committed_index(), final.at, [&] {
      return "node " + std::to_string(replica.node) + " ended at entry " + std::to_string(applied) +
             " of " + std::to_string(reference.committed_index());
    });
  }
}

}  // namespace properties
