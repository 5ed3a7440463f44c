// S38: a replica leads only with the votes of most voters, and commits an entry only when most
// voters have it on their disks. Who the voters are follows from the deployment and from the
// leader's log, where they change by one at a time; no replica is asked. S20 notices a wrong count
// only if an entry is then lost or a term has two leaders, and that takes further faults.
//
// Oracle: the votes and entries that replicas have made durable. Blind: audits; a voter that stored
// a later term at once, so that its vote was never written, counts for every candidate.
#include <algorithm>
#include <iterator>
#include <map>
#include <sstream>
#include <vector>

#include "properties/lottery/evidence/property.h"
#include "system/replica/events.h"

namespace properties {
namespace {

// Of a configuration such as "v1,2,3;l4,5".
std::vector<std::uint64_t> voters_in(const std::string& configuration) {
  std::istringstream list(configuration.substr(1, configuration.find(';') - 1));
  std::vector<std::uint64_t> voters;
  for (std::string id; std::getline(list, id, ',');) {
    voters.push_back(std::stoull(id));
  }
  return voters;
}

std::string share_of(std::int64_t count, const std::vector<std::uint64_t>& voters) {
  return fmt::format("only {} of the voters {}", count, fmt::join(voters, ", "));
}

}  // namespace

class Majorities final : public OccasionalProperty {
 public:
  void on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) override {
    if (const auto* opened = event.as<replica::Opened>();
        opened != nullptr && !evidence.is_audit()) {
      committed_.try_emplace(0, evidence.outside->first_voters());
    }
    if (committed_.empty() || committed_.at(0).empty()) {
      return;
    }
    if (const auto* entries = event.as<replica::LogAppended>()) {
      appended(at, *entries);
    } else if (const auto* advanced = event.as<replica::CommitAdvanced>()) {
      committed(at, *advanced);
    } else if (const auto* saved = event.as<replica::HardStateSaved>()) {
      stored(saved->node, saved->term, saved->vote);
    } else if (const auto* won = event.as<replica::Elected>()) {
      elected(at, *won);
    } else if (const auto* opened = event.as<replica::Opened>()) {
      stored(opened->node, opened->term, opened->vote);
      node(opened->node).changes.clear();  // its entries are told again
      log_begins(opened->node, opened->first_index);
    } else if (const auto* installed = event.as<replica::SnapshotInstalled>()) {
      log_begins(installed->node, installed->index + 1);
    }
  }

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

  Node& node(std::uint64_t id) {
    Node& found = nodes_[id];
    found.changes.insert(*committed_.begin());
    return found;
  }

  void stored(std::uint64_t id, std::uint64_t term, std::uint64_t vote) {
    Node& replica = node(id);
    replica.term = std::max(replica.term, term);
    if (vote != 0) {
      replica.votes.try_emplace(term, vote);  // after a lost disk it stores one for itself
    }
  }

  // What comes before `first_index` is in a snapshot, and so is committed.
  void log_begins(std::uint64_t id, std::uint64_t first_index) {
    Changes& changes = node(id).changes;
    changes.erase(changes.begin(), changes.lower_bound(first_index));
    changes.insert(committed_.begin(), committed_.lower_bound(first_index));
  }

  void appended(simnet::Time at, const replica::LogAppended& event) {
    Node& replica = node(event.node);
    replica.changes.erase(replica.changes.lower_bound(event.first_index), replica.changes.end());
    for (const auto& [index, configuration] : event.configurations) {
      const Voters& before = replica.changes.rbegin()->second;
      Voters voters = voters_in(configuration);
      Voters different;
      std::ranges::set_symmetric_difference(before, voters, std::back_inserter(different));
      expect(different.size() <= 1, at, [&, index = index] {
        return sentence_of("entry {} of node {} changes the voters from {} to {} at once",
                           as_entry(index), as_node(event.node),
                           fmt::to_string(fmt::join(before, ", ")),
                           fmt::to_string(fmt::join(voters, ", ")));
      });
      replica.changes.emplace(index, std::move(voters));
    }
    for (std::size_t i = 0; i < event.terms.size(); ++i) {
      std::uint64_t& reached = replica.reached[event.terms[i]];
      reached = std::max<std::uint64_t>(reached, event.first_index + i);
    }
  }

  void elected(simnet::Time at, const replica::Elected& event) {
    reigns_[event.term] = {event.node, event.last_index};
    const Voters& voters = node(event.node).changes.rbegin()->second;
    const std::int64_t votes = std::ranges::count_if(voters, [&](std::uint64_t id) {
      const Node& voter = node(id);
      const auto vote = voter.votes.find(event.term);
      return vote != voter.votes.end() ? vote->second == event.node : voter.term > event.term;
    });
    expect(2 * votes > std::ssize(voters), at, [&] {
      return sentence_of("node {} leads term {}, although {} have voted for it",
                         as_node(event.node), as_term(event.term), share_of(votes, voters));
    });
  }

  // A leader may have appended a change of members between its count and the event. So any list
  // will do that was in force from the entry on.
  void committed(simnet::Time at, const replica::CommitAdvanced& event) {
    const Changes& changes = node(event.node).changes;
    const auto later = changes.upper_bound(event.index);
    committed_.insert(changes.begin(), later);
    const auto reign = reigns_.find(event.term);
    if (reign == reigns_.end() || reign->second.leader != event.node ||
        event.index < reign->second.first_index) {
      return;
    }
    const auto holders = [&](const Voters& voters) {
      return std::ranges::count_if(
          voters, [&](std::uint64_t id) { return node(id).reached[event.term] >= event.index; });
    };
    const auto in_force = std::prev(later);
    const bool good = std::any_of(in_force, changes.end(), [&](const auto& change) {
      return 2 * holders(change.second) > std::ssize(change.second);
    });
    expect(good, at, [&] {
      return sentence_of("node {} commits entry {}, although {} have it", as_node(event.node),
                         as_entry(event.index),
                         share_of(holders(in_force->second), in_force->second));
    });
  }

  std::map<std::uint64_t, Node> nodes_;
  std::map<std::uint64_t, Reign> reigns_;  // by term
  Changes committed_;
};

template Checker make_property<Majorities>(const SharedEvidence&);

}  // namespace properties
