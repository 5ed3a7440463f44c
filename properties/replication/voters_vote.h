// L11: after healing every voter of the ledger may vote. A replica whose disk forgot a promise must
// not vote until it has been repaired; so without such a fault of its disk, each replica must have
// its vote at the end. And a crash or a loss of power never costs it the vote, not even for a
// while: it would get it back only when all others answer.
//
// Oracle: the log on the disk of each replica, what it says at each start, and the faults.
// Blind: replicas whose disk cannot be read at the end, and universes that were not healed.
#pragma once

#include <map>
#include <set>

#include "properties/evidence/excuses.h"
#include "properties/evidence/property.h"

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

}  // namespace properties
