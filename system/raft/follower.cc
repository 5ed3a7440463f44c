// A follower's side of replication (paper sections 5.3 and 7).
#include <algorithm>
#include <utility>

#include "system/probe/invariant.h"
#include "system/probe/probe.h"
#include "system/raft/impl.h"

namespace raft {

// REQUIRES: a message from the leader of the current term has arrived.
void Core::Impl::follow(NodeId leader) {
  invariant(leader != kNobody, "a node follows only a known leader");
  invariant(!leads(), "a leader follows nobody in its own term");
  if (role_ != Role::follower || leader_ != leader) {
    become_follower(hard_.term, leader);
  }
  elapsed_ticks_ = 0;
}

void Core::Impl::commit_to(Index index) { commit_ = std::max(commit_, index); }

void Core::Impl::on_append(Message message) {
  invariant(message.term == hard_.term, "entries come from the leader of the present term");
  if (leads()) {
    return;  // no other node leads this term (paper section 5.2)
  }
  follow(message.from);
  if (message.log_index < log_.snapshot().index) {
    probe::hit<"raft.append_before_the_log">();
    acknowledge(message.from, commit_);  // committed entries match those of every later leader
    return;
  }
  if (!log_.matches(message.log_index, message.log_term)) {
    reject_append(message);
    return;
  }
  // Acknowledges no more than the message holds. Later entries of this log may come from another
  // leader (paper figure 2, AppendEntries); libraft 0.15.0 acknowledged them too.
  const Index matched = message.log_index + message.entries.size();
  if (!log_.merge(std::move(message.entries), commit_)) {
    return;  // the message conflicts with committed entries, which no correct leader sends
  }
  invariant(matched <= log_.last_index(), "the log has all entries of an append that fits");
  commit_to(std::min(message.commit, matched));
  regain_trust(matched);
  if (!message.force) {
    acknowledge(message.from, matched);
  }
}

void Core::Impl::on_heartbeat(const Message& message) {
  invariant(message.term == hard_.term, "a heartbeat counts only in the present term");
  if (leads()) {
    return;
  }
  follow(message.from);
  const Index sound = std::min(log_.last_index(), compared_.value_or(log_.last_index()));
  commit_to(std::min(message.commit, sound));
  invariant(commit_ <= log_.last_index(), "a heartbeat commits nothing beyond the log");
  Message reply;
  reply.kind = MessageKind::heartbeat_reply;
  reply.to = message.from;
  reply.read_round = message.read_round;
  reply.force = lost_its_vote();
  if (!may_vote()) {
    // Tells the leader which entries are lost. If it has nothing new to send, no rejected append
    // would show it, and this node cannot vote until it has them back.
    reply.reject = true;
    reply.hint_index = sound;
  }
  send(std::move(reply));
}

// Paper section 7, "InstallSnapshot RPC".
void Core::Impl::on_snapshot(const Message& message) {
  invariant(message.term == hard_.term, "a snapshot comes from the leader of the present term");
  if (leads()) {
    return;
  }
  probe::hit_if<"raft.snapshot_during_election">(role_ != Role::follower);
  follow(message.from);
  const SnapshotMark& mark = message.snapshot;
  if (mark.index <= commit_) {
    probe::hit<"raft.snapshot_not_needed">();
    acknowledge(message.from, commit_);
    return;
  }
  if (log_.matches(mark.index, mark.term)) {
    probe::hit<"raft.snapshot_within_the_log">();
    commit_to(mark.index);  // the log already holds all entries of the snapshot
  } else {
    // Also if a lost log has left a newer state: the leader may need this node to commit anything,
    // and then never gets a newer snapshot.
    probe::hit_if<"raft.snapshot_older_than_the_state">(mark.index < applied_);
    probe::hit<"raft.snapshot_installed">();
    log_.install(mark);
    commit_to(mark.index);
    handed_ = std::max(handed_, mark.index);
    snapshot_to_install_ = mark;
  }
  invariant(commit_ == mark.index, "what a new snapshot covers is committed, and no more");
  invariant(log_.matches(mark.index, mark.term), "the log agrees with an accepted snapshot");
  regain_trust(mark.index);
  acknowledge(message.from, mark.index);
}

void Core::Impl::acknowledge(NodeId leader, Index matched) {
  invariant(matched <= log_.last_index(), "a follower acknowledges only what it has");
  Message reply;
  reply.kind = MessageKind::append_reply;
  reply.to = leader;
  reply.log_index = matched;
  reply.force = lost_its_vote();
  send(std::move(reply));
}

// The reply's hint is the last entry up to which the logs can agree, as far as this node knows.
void Core::Impl::reject_append(const Message& message) {
  probe::hit<"raft.append_rejected">();
  Message reply;
  reply.kind = MessageKind::append_reply;
  reply.to = message.from;
  reply.log_index = message.log_index;
  reply.reject = true;
  reply.force = lost_its_vote();
  reply.hint_index = log_.latest_at_or_below(message.log_index, message.log_term);
  reply.hint_term = *log_.term_at(reply.hint_index);
  invariant(reply.hint_index <= message.log_index,
            "a rejection sends the leader back, not forward");
  send(std::move(reply));
}

// The log matches the current leader's up to `matched`. If that covers all lost entries, the node
// may vote again. The leader holds every lost entry that was committed, because its term is not
// older than the one in which this node acknowledged them.
void Core::Impl::regain_trust(Index matched) {
  if (matched >= distrusted_up_to_) {
    probe::hit_if<"raft.loss_repaired_by_leader">(distrusted_up_to_ != 0);
    distrusted_up_to_ = 0;
    lost_end_.reset();
    compared_.reset();
  } else if (compared_) {
    compared_ = std::max(*compared_, matched);
  }
}

// In `term` itself the vote may be given away, and nobody knows to whom. So it counts as its own,
// unless it was given since the loss.
void Core::Impl::regain_vote(Term term, LogEnd end) {
  probe::hit<"raft.lost_vote_regained">();
  if (hard_.term < term) {
    become_follower(term, kNobody);
  }
  if (hard_.term == term && hard_.vote == kNobody) {
    hard_.vote = options_.id;
  }
  distrusted_up_to_ = end.index;
  lost_end_ = end;
  if (LogEnd{log_.last_term(), log_.last_index()} >= end) {
    regain_trust(
        end.index);  // nobody has a better log, so there may be no leader without this node
  }
  invariant(hard_.term >= term,
            "a node that regains its vote is past all terms that it may have seen");
  invariant(implies(hard_.term == term, hard_.vote != kNobody),
            "a vote that may be given is not free");
}

}  // namespace raft
