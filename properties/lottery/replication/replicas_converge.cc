// L3: after healing, every replica of the ledger reaches the last committed index.
#include <algorithm>

#include "properties/lottery/evidence/property.h"

namespace properties {

class ReplicasConverge final : public Property {
 public:
  void at_end(const FinalState& final, const Reference& reference) override;
};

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
    expect(applied >= reference.committed_index(), final.at, "node {} ended at entry {} of {}",
           as_node(replica.node), as_entry(applied), reference.committed_index());
  }
}

template Checker make_property<ReplicasConverge>(const SharedEvidence&);

}  // namespace properties
