// S38: a replica leads only with the votes of most voters, and commits an entry only when most
// voters have it on their disks. Who the voters are follows from the deployment and from the
// leader's log, where they change by one at a time; no replica is asked. S20 notices a wrong count
// only if an entry is then lost or a term has two leaders, and that takes further faults.
//
// Oracle: the votes and entries that replicas have made durable. Blind: audits; a voter that stored
// a later term at once, so that its vote was never written, counts for every candidate.
#pragma once

#include <map>
#include <vector>

#include "properties/evidence/property.h"
#include "system/replica/events.h"

namespace properties {

class Majorities final : public Property {
 public:
  bool waits_for_its_case() const override { return true; }
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  using Voters = std::vector<std::uint64_t>;
  using Changes = std::map<std::uint64_t, Voters>;  // by the index of their entry; 0: the first
  // What a replica has ever stored, even if its disk was lost afterwards.
  struct Node {
    std::uint64_t term = 0;                          // the greatest
    std::map<std::uint64_t, std::uint64_t> votes;    // by term
    std::map<std::uint64_t, std::uint64_t> reached;  // the last entry of each term
    Changes changes;                                 // those of its present log and snapshot
  };
  struct Reign {
    std::uint64_t leader = 0;
    std::uint64_t first_index = 0;  // its last entry when it was elected, which is of its own term
  };

  Node& node(std::uint64_t id);
  void stored(std::uint64_t id, std::uint64_t term, std::uint64_t vote);
  // What comes before `first_index` is in a snapshot, and so is committed.
  void log_begins(std::uint64_t id, std::uint64_t first_index);
  void appended(simnet::Time at, const replica::LogAppended& event);
  void elected(simnet::Time at, const replica::Elected& event);
  void committed(simnet::Time at, const replica::CommitAdvanced& event);

  std::map<std::uint64_t, Node> nodes_;
  std::map<std::uint64_t, Reign> reigns_;  // by term
  Changes committed_;
};

}  // namespace properties
