#include "properties/lottery/monitors/raft/raft_following.h"

namespace properties {
namespace {

bool are_entries(const std::vector<raft::Entry>& entries, raft::Index after, raft::Index last) {
  return entries.empty() ? last <= after
                         : entries.front().index == after + 1 && entries.back().index == last;
}

}  // namespace

RaftFollowing::RaftFollowing(const raft::Started& started)
    : distrusted_up_to_(started.distrusted_up_to),
      compared_(lost_its_vote() ? started.core.commit() : UINT64_MAX),
      saved_state_{started.core.term(), started.core.vote()},
      saved_(started.core.last_index()),
      handed_(started.core.applied()) {
  if (handed_ > saved_) {
    distrusted_up_to_ = std::max(distrusted_up_to_, handed_);
  }
}

void RaftFollowing::judge(RaftStep& step) {
  queued_ += step.sent.size();
  const bool follows = !step.after.leads();
  if (follows && step.handles(raft::MessageKind::append)) {
    on_append(step);
  } else if (follows && step.handles(raft::MessageKind::heartbeat)) {
    on_heartbeat(step);
  } else if (follows && step.handles(raft::MessageKind::snapshot)) {
    on_snapshot(step);
  } else if (step.is(raft::Verb::ready)) {
    on_ready(step);
  } else if (step.is(raft::Verb::regain_vote)) {
    distrusted_up_to_ = step.call.end.index;
    if (step.after.end >= step.call.end) {
      matches_up_to(distrusted_up_to_);
    }
  } else if (step.is(raft::Verb::compact)) {
    const raft::Index cut = std::min({step.call.number, step.before.applied, step.before.commit});
    step.require(step.after.first_index == std::max(step.before.first_index, cut + 1),
                 "compaction drops the applied entries that the driver names");
  }
  step.require(step.after.may_vote == (distrusted_up_to_ == 0),
               "a node votes again exactly when it has back the entries that it lost");
  step.require(step.after.commit >= step.before.commit && step.after.commit <= step.after.end.index,
               "the commit index never falls, and lies in the log");
  step.require(!step.is_idle || (queued_ == 0 && saved_ == step.after.end.index &&
                                 handed_ >= step.after.commit &&
                                 saved_state_ == raft::HardState{step.after.term, step.after.vote}),
               "a node with work for its driver says so");
}

void RaftFollowing::on_append(RaftStep& step) {
  const raft::Message& in = step.in;
  if (in.log_index + 1 < step.before.first_index) {
    require_acknowledgement(step, step.before.commit);
    return;
  }
  if (!step.had_previous) {
    const raft::Message* const reply = step.sent_to(in.from, raft::MessageKind::append_reply);
    const raft::Index hint = step.last_not_after(in.log_index, in.log_term);
    step.require(reply != nullptr && reply->reject && reply->log_index == in.log_index &&
                     reply->hint_index == hint && reply->hint_term == step.core->term_at(hint) &&
                     reply->force == lost_its_vote() && step.after.end == step.before.end,
                 "an append that does not fit is rejected, with the last entry that may agree");
    return;
  }
  if (step.first_new && *step.first_new <= step.before.commit) {
    step.require(step.after.end == step.before.end, "committed entries are never replaced");
    return;
  }
  const raft::Index last = in.log_index + in.entries.size();
  step.require(step.after.end == (step.first_new ? raft::Core::LogEnd{in.entries.back().term, last}
                                                 : step.before.end),
               "an append replaces the log from its first new entry on");
  step.require(step.after.commit == std::max(step.before.commit, std::min(in.commit, last)),
               "a follower commits what its leader has committed, as far as the logs match");
  saved_ = step.first_new ? std::min(saved_, *step.first_new - 1) : saved_;
  matches_up_to(last);
  if (in.force) {
    step.require(step.count_sent(raft::MessageKind::append_reply) == 0,
                 "a mere commit index is not acknowledged");
  } else {
    require_acknowledgement(step, last);
  }
}

void RaftFollowing::on_heartbeat(RaftStep& step) const {
  const raft::Index sound = std::min(step.after.end.index, compared_);
  step.require(step.after.commit == std::max(step.before.commit, std::min(step.in.commit, sound)),
               "a heartbeat commits the entries that the node can trust");
  const raft::Message* const reply = step.sent_to(step.in.from, raft::MessageKind::heartbeat_reply);
  step.require(reply != nullptr && reply->read_round == step.in.read_round &&
                   reply->force == lost_its_vote() && reply->reject != step.after.may_vote &&
                   (!reply->reject || reply->hint_index == sound),
               "a heartbeat is answered with its round, and with what the disk has lost");
}

void RaftFollowing::on_snapshot(RaftStep& step) {
  const raft::SnapshotMark& mark = step.in.snapshot;
  const bool is_known = mark.index <= step.before.commit;
  const bool is_needed = !is_known && !step.had_previous;
  step.require(is_needed ? step.core->snapshot() == mark && step.after.end.index == mark.index &&
                               step.core->configuration() == mark.configuration
                         : step.after.end == step.before.end,
               "a snapshot replaces the log exactly if that lacks its last entry");
  if (is_needed) {
    saved_ = mark.index;
    handed_ = std::max(handed_, mark.index);
  }
  if (is_known) {
    require_acknowledgement(step, step.before.commit);
  } else {
    step.require(step.after.commit == mark.index, "a snapshot's entries are committed");
    matches_up_to(mark.index);
    require_acknowledgement(step, mark.index);
  }
}

void RaftFollowing::on_ready(RaftStep& step) {
  const raft::Ready& ready = *step.ready;
  const raft::HardState state{step.after.term, step.after.vote};
  step.require(ready.hard_state == (state == saved_state_ ? std::nullopt : std::optional(state)) &&
                   are_entries(ready.entries, saved_, step.after.end.index),
               "each change of term, vote and log is saved once");
  step.require(
      are_entries(ready.committed, handed_, step.after.commit) && ready.messages.size() == queued_,
      "each committed entry and each message is handed out once");
  saved_state_ = state;
  saved_ = step.after.end.index;
  handed_ = std::max(handed_, step.after.commit);
  queued_ = 0;
}

void RaftFollowing::require_acknowledgement(RaftStep& step, raft::Index index) const {
  const raft::Message* const reply = step.sent_to(step.in.from, raft::MessageKind::append_reply);
  step.require(reply != nullptr && !reply->reject && reply->log_index == index &&
                   reply->force == lost_its_vote(),
               "a follower acknowledges exactly the entries that it knows to match");
}

void RaftFollowing::matches_up_to(raft::Index index) {
  distrusted_up_to_ = index >= distrusted_up_to_ ? 0 : distrusted_up_to_;
  compared_ = distrusted_up_to_ == 0 ? UINT64_MAX : std::max(compared_, index);
}

}  // namespace properties
