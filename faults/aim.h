// Aimed faults strike whichever host leads a group at that moment. The plan names the group, the
// time and the fault. The caller reports who leads (Nemesis::leads).
//
// Aimed faults take turns, so that several faults that are due at once strike successive leaders. A
// due fault waits until no other aimed fault has claimed the current leader, then claims it and
// strikes `after_ms` later. When it strikes, the previous aimed faults end, so that the remaining
// hosts can elect the next leader. A host that still leads when its fault is over can be struck
// again. A fault that `joins` does not wait for others, but others wait for it: it claims the
// current leader even if another fault has, and when it strikes, no other fault ends.
//
// Limits: the current leader is the one that was reported last. It may have been replaced by the
// time of the strike; then a former leader is struck.
//
// Decisions:
// - An aimed fault turns into a fault of another kind. When it strikes, it is replaced by the
//   corresponding crash, pause or partition, so overlaps, ends and healing need no special
//   treatment.
// - Short delays after an election are as likely as long ones. A uniform draw up to 2 s would hit
//   the few milliseconds in which a leader replicates its first entries only once in a hundred
//   times.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "faults/fault.h"

namespace faults {

// Turns an aimed fault into the equivalent fault on named hosts, which strikes `leader` at
// `now_ms`.
// REQUIRES: the kind is aimed, and `leader` is one of its hosts.
Fault aimed_at(const Fault& fault, const std::string& leader, std::int64_t now_ms);

// Decides which aimed fault strikes which leader. Faults are identified by their index in the plan.
// Each of the three calls returns the faults that get their turn now.
class Aim {
 public:
  struct Target {
    std::size_t fault = 0;
    std::string leader;
  };
  using Targets = std::vector<Target>;

  // Call when the fault is due.
  Targets due(std::size_t index, const Fault& fault);
  // Call when `host` becomes leader.
  Targets leads(const std::string& host);
  // Call when the fault is over.
  Targets ended(std::size_t index);

 private:
  struct Waiting {
    std::size_t index = 0;
    std::vector<std::string> hosts;
    bool joins = false;
  };

  Targets match();

  std::vector<Waiting> waiting_;     // in the order in which they became due
  std::string leader_;               // the one reported last; empty before the first
  std::set<std::size_t> on_leader_;  // the faults that have claimed leader_
};

}  // namespace faults
