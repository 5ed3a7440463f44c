// One call of a Raft node as the rules of S61 see it: the input, the state before and after, and
// the messages that it has queued.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include "system/raft/tracepoints.h"

namespace properties {

struct RaftState {
  raft::Role role = raft::Role::follower;
  raft::Term term = 0;
  raft::NodeId vote = raft::kNobody;
  raft::NodeId leader = raft::kNobody;
  std::uint32_t silent_ticks = 0;
  raft::Index first_index = 0;
  raft::Core::LogEnd end;
  raft::Index commit = 0;
  raft::Index applied = 0;
  bool may_vote = true;

  bool leads() const { return role == raft::Role::leader; }
};

struct RaftStep {
  // What the node must do with a message, by its form and term.
  enum class Reception : std::uint8_t { ignore, outdated, handle };

  void begin(const raft::Called& called, const raft::Options& node_options);
  void end(const raft::Returned& returned);

  void require(bool is_kept, const char* rule) {
    broken = broken == nullptr && !is_kept ? rule : broken;
  }
  bool is(raft::Verb verb) const { return call.verb == verb; }
  bool handles(raft::MessageKind kind) const {
    return reception == Reception::handle && in.kind == kind;
  }
  bool is_from_leader() const;
  // A pre-vote and its grant name a term that has not begun.
  bool names_next_term() const;
  bool keeps_leading() const { return before.leads() && after.leads(); }
  std::ptrdiff_t count_sent(raft::MessageKind kind) const {
    return std::ranges::count(sent, kind, &raft::Message::kind);
  }
  // The only message of this kind to that node; null if there is none, or more.
  const raft::Message* sent_to(raft::NodeId to, raft::MessageKind kind) const;
  // The last entry up to `index` whose term is not above `term`, or else the snapshot's.
  raft::Index last_not_after(raft::Index index, raft::Term term) const;
  template <class Predicate>
  bool most_voters(Predicate predicate) const {
    const std::vector<raft::NodeId>& voters = core->configuration().voters;
    return 2 * std::ranges::count_if(voters, predicate) > std::ssize(voters);
  }

  const raft::Core* core = nullptr;
  const raft::Options* options = nullptr;
  raft::Call call;
  raft::Message in;  // of Verb::step
  Reception reception = Reception::ignore;
  bool had_previous = false;  // the entry that an append follows, or at which a snapshot ends
  std::optional<raft::Index> first_new;  // of an append's entries
  RaftState before;
  RaftState after;
  std::vector<raft::Message> sent;
  const raft::Ready* ready = nullptr;
  bool is_idle = false;          // the node says that it has nothing more to do
  const char* broken = nullptr;  // the first rule
};

}  // namespace properties
