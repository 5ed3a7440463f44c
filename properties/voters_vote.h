// L11: after healing every voter of the ledger may vote. A replica whose disk forgot a promise must
// not vote until it has been repaired; so without such a fault of its disk, each replica must have
// its vote at the end. And a crash or a loss of power never costs it the vote, not even for a
// while: it would get it back only when all others answer.
//
// Oracle: the log on the disk of each replica, what it says at each start, and the atlas of faults.
// Blind: replicas whose disk cannot be read at the end, and universes that were not healed.
#pragma once

#include "properties/property.h"

namespace properties {

class VotersVote final : public Property {
 public:
  std::string_view id() const override { return "L11"; }
  std::string_view statement() const override {
    return "after healing every replica may vote, unless its disk broke a promise";
  }
  void on_event(simnet::Time, const env::EventRef&, const Evidence&) override {}
  void at_end(const FinalState& final, const Reference& reference) override;
};

}  // namespace properties
