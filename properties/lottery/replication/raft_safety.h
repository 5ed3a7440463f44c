// S20: what Raft promises (Ongaro & Ousterhout 2014, figure 3), judged by the events in which
// replicas report what is durable: election safety, log matching, leader completeness, state
// machine safety. In addition, no disk goes back to an older term or changes its vote within a
// term.
//
// Oracle: the events in which replicas report what they have made durable, entry by entry (term and
// a hash). Blind: bytes that the disk changes afterwards (S5, S9 and S10 read them); a replica
// whose disk a fault has damaged, and that reports lost entries, is judged only from then on. A
// committed entry may be missing after a restart if the log shows that others replaced it, and if
// another leader committed it in a term that this replica does not know yet. The reason is that
// power may be cut between a write and its event.
#pragma once

#include <map>
#include <optional>
#include <utility>

#include "properties/lottery/evidence/excuses.h"
#include "properties/lottery/evidence/property.h"
#include "system/replica/events.h"

namespace properties {

class RaftSafety final : public Property {
 public:
  explicit RaftSafety(Excuses& excuses) : excuses_(excuses) {}

  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override;

 private:
  struct Entry {
    std::uint64_t term = 0;
    std::uint64_t hash = 0;
    bool operator==(const Entry&) const = default;
  };
  struct Node {
    std::uint64_t term = 0;
    std::uint64_t vote = 0;
    std::uint64_t last_index = 0;
    std::uint64_t committed = 0;         // the highest index that it reported
    std::map<std::uint64_t, Entry> log;  // its durable entries, as far as known
    // The first committed entry that is missing after a restart. The next LogAppended shows whether
    // it was rightly replaced.
    std::optional<std::uint64_t> missing;
  };

  // `lost`: a fault has damaged its disk, and it says so or is a learner.
  void opened(simnet::Time at, const replica::Opened& event, bool lost);
  void hard_state(simnet::Time at, const replica::HardStateSaved& event);
  void appended(simnet::Time at, const replica::LogAppended& event);
  void elected(simnet::Time at, const replica::Elected& event);
  void commit(simnet::Time at, const replica::CommitAdvanced& event);
  void explain_missing(simnet::Time at, const replica::LogAppended& event);
  void snapshot(simnet::Time at, const replica::SnapshotInstalled& event);
  void kept(simnet::Time at, std::uint64_t id, std::uint64_t term, std::uint64_t vote);

  std::map<std::uint64_t, Node> nodes_;
  std::map<std::uint64_t, std::uint64_t> leaders_;                           // term -> node
  std::map<std::pair<std::uint64_t, std::uint64_t>, std::uint64_t> hashes_;  // (index, term)
  struct Committed {
    Entry entry;
    std::uint64_t in_term = 0;  // the lowest term in which a node reported it
  };
  std::map<std::uint64_t, Committed> committed_;
  Excuses& excuses_;
};

}  // namespace properties
