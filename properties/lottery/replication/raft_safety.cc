#include "properties/lottery/replication/raft_safety.h"

#include <algorithm>
#include <string>

namespace properties {

void RaftSafety::on_event(simnet::Time at, const env::EventRef& event, const Evidence& evidence) {
  if (const auto* appended = event.as<replica::LogAppended>()) {
    this->appended(at, *appended);
  } else if (const auto* advanced = event.as<replica::CommitAdvanced>()) {
    commit(at, *advanced);
  } else if (const auto* saved = event.as<replica::HardStateSaved>()) {
    hard_state(at, *saved);
  } else if (const auto* won = event.as<replica::Elected>()) {
    elected(at, *won);
  } else if (const auto* opened = event.as<replica::Opened>()) {
    const auto node = static_cast<std::int64_t>(opened->node);
    const bool lost = (opened->distrusted_up_to != 0 && evidence.may_be_damaged(node)) ||
                      evidence.reference.may_begin_again(node);
    if (lost) {
      excuses_.grant(at, Excuse::damaged_replica, evidence.outside);
    }
    this->opened(at, *opened, lost);
  } else if (const auto* installed = event.as<replica::SnapshotInstalled>()) {
    snapshot(at, *installed);
  }
}

// Terms never decrease, and a vote never changes within a term (paper, figure 2).
void RaftSafety::kept(simnet::Time at, std::uint64_t id, std::uint64_t term, std::uint64_t vote) {
  const Node& node = nodes_[id];
  const bool same_term = term == node.term;
  const bool good = term > node.term || (same_term && (node.vote == 0 || vote == node.vote));
  expect(good, at, "node {} has term {} and vote {} on its disk after term {} and vote {}",
         as_node(id), as_term(term), vote, as_term(node.term), node.vote);
}

// Power may be cut between a write and its event, so the disk may be ahead of the events. When a
// replica has `lost` entries, only its present entries are judged from here on.
//
// So a committed entry may rightly be missing: a leader's append removed it and wrote other entries
// before its place (section 5.3), and the next leader has committed it since. That happened in a
// term that this node does not know yet, so the node took no part in it.
void RaftSafety::opened(simnet::Time at, const replica::Opened& event, bool lost) {
  Node& node = nodes_[event.node];
  node.missing.reset();
  if (!lost) {
    kept(at, event.node, event.term, event.vote);
    for (auto it = node.log.upper_bound(event.last_index); it != node.log.end(); ++it) {
      const auto found = committed_.find(it->first);
      const bool was_committed = found != committed_.end() && found->second.entry == it->second;
      const bool unknown_to_it = it->first > node.committed;
      if (was_committed && unknown_to_it && found->second.in_term > event.term &&
          event.last_index >= event.first_index) {
        node.missing = node.missing.value_or(it->first);
        continue;
      }
      expect(!was_committed, at, "node {} lost entry {}, which is committed, in a restart",
             as_node(event.node), as_entry(it->first));
    }
  }
  node.term = event.term;
  node.vote = event.vote;
  node.last_index = event.last_index;
  node.log.erase(node.log.upper_bound(event.last_index), node.log.end());
}

void RaftSafety::hard_state(simnet::Time at, const replica::HardStateSaved& event) {
  kept(at, event.node, event.term, event.vote);
  Node& node = nodes_[event.node];
  node.term = event.term;
  node.vote = event.vote;
}

void RaftSafety::explain_missing(simnet::Time at, const replica::LogAppended& event) {
  Node& node = nodes_[event.node];
  if (!node.missing) {
    return;
  }
  bool replaced = false;
  for (std::size_t i = 0; i < event.terms.size(); ++i) {
    const auto said = node.log.find(event.first_index + i);
    replaced |= said != node.log.end() && !(said->second == Entry{event.terms[i], event.hashes[i]});
  }
  expect(replaced, at, "node {} lost entry {}, which is committed, in a restart",
         as_node(event.node), as_entry(*node.missing));
  node.missing.reset();
}

// Log matching: for one index and term, all nodes hold the same entry.
void RaftSafety::appended(simnet::Time at, const replica::LogAppended& event) {
  explain_missing(at, event);
  Node& node = nodes_[event.node];
  node.log.erase(node.log.lower_bound(event.first_index), node.log.end());
  std::uint64_t index = event.first_index;
  for (std::size_t i = 0; i < event.terms.size(); ++i, ++index) {
    const Entry entry{event.terms[i], event.hashes[i]};
    const auto [known, fresh] = hashes_.emplace(std::pair{index, entry.term}, entry.hash);
    expect(fresh || known->second == entry.hash, at,
           "node {} holds another entry {} of term {} than others do", as_node(event.node),
           as_entry(index), as_term(entry.term));
    const auto done = committed_.find(index);
    const bool contradicts = done != committed_.end() && !(done->second.entry == entry) &&
                             entry.term >= done->second.in_term;
    expect(!contradicts, at, [&] {
      return sentence_of("node {} took entry {} of term {} although that of term {} is committed",
                         as_node(event.node), as_entry(index), as_term(entry.term),
                         as_term(done->second.entry.term));
    });
    node.log.insert_or_assign(index, entry);
  }
  node.last_index = index - 1;
}

void RaftSafety::elected(simnet::Time at, const replica::Elected& event) {
  const auto [leader, fresh] = leaders_.emplace(event.term, event.node);
  expect(fresh || leader->second == event.node, at, "term {} has two leaders: node {} and node {}",
         as_term(event.term), as_node(leader->second), as_node(event.node));
  const Node& node = nodes_[event.node];
  for (auto it = committed_.rbegin(); it != committed_.rend(); ++it) {
    const auto held = node.log.find(it->first);
    if (held == node.log.end() && it->first <= node.last_index) {
      break;  // replaced by a snapshot, or older than the first event of this node
    }
    if (it->second.in_term >= event.term) {
      continue;
    }
    expect(held != node.log.end() && held->second == it->second.entry, at,
           "node {} leads term {} without entry {}, committed in term {}", as_node(event.node),
           as_term(event.term), as_entry(it->first), as_term(it->second.in_term));
    if (held != node.log.end()) {
      break;  // log matching covers the entries before
    }
  }
}

void RaftSafety::commit(simnet::Time at, const replica::CommitAdvanced& event) {
  Node& node = nodes_[event.node];
  node.committed = std::max(node.committed, event.index);
  std::uint64_t index = event.index;
  for (auto it = node.log.upper_bound(event.index); it != node.log.begin(); --index) {
    --it;
    if (it->first != index) {
      break;
    }
    const auto [known, fresh] = committed_.emplace(index, Committed{it->second, event.term});
    expect(fresh || known->second.entry == it->second, at,
           "entry {} is committed as of term {} and, by node {}, as of term {}",
           as_entry(it->first), as_term(known->second.entry.term), as_node(event.node),
           as_term(it->second.term));
    if (!fresh) {
      known->second.in_term = std::min(known->second.in_term, event.term);
      break;
    }
  }
}

void RaftSafety::snapshot(simnet::Time at, const replica::SnapshotInstalled& event) {
  Node& node = nodes_[event.node];
  const auto done = committed_.find(event.index);
  expect(done == committed_.end() || done->second.entry.term == event.term, at, [&] {
    return sentence_of(
        "node {} took a snapshot that ends with entry {} of term {}, but that of term {} is "
        "committed",
        as_node(event.node), as_entry(event.index), as_term(event.term),
        as_term(done->second.entry.term));
  });
  // The event does not say whether entries after the snapshot were kept, so they stay known here
  // until an append replaces them.
  node.log.erase(node.log.begin(), node.log.upper_bound(event.index));
  node.last_index = std::max(node.last_index, event.index);
}

template Checker make_property<RaftSafety>(const SharedEvidence&);

}  // namespace properties
