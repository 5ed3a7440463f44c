#include "system/raft/peer.h"

#include <algorithm>

#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace raft {

bool Peer::ready_for_append(std::size_t inflight_max) const {
  return state_ == State::replicate ? inflight_.size() < inflight_max : may_probe();
}

void Peer::sent_append(Index last, bool has_entries) {
  invariant(state_ != State::snapshot, "a follower that gets a snapshot gets no append");
  invariant(implies(has_entries, last >= next_), "an append brings entries that were not sent yet");
  empty_due = commit_due = false;
  if (state_ == State::probe) {
    probe_sent_ = true;
  } else if (has_entries) {
    inflight_.push_back(last);
    next_ = last + 1;
  }
}

void Peer::matched(Index index, Index first_index) {
  match_ = std::max(match_, index);
  next_ = state_ == State::replicate ? std::max(next_, match_ + 1) : match_ + 1;
  if (state_ != State::snapshot || next_ >= first_index) {
    state_ = State::replicate;
  }
  while (!inflight_.empty() && inflight_.front() <= match_) {
    inflight_.pop_front();
  }
  invariant(next_ > match_, "what is known to match is not sent again");
}

void Peer::rejected(Index index, Index agreed) {
  const bool old = state_ == State::probe ? index != next_ - 1 : index < match_;
  if (state_ == State::snapshot || old) {
    return;
  }
  probe::hit_if<"raft.logs_compared_by_term">(agreed + 1 < index);  // not just the next entry
  // The match may shrink: the node may have lost entries that it had acknowledged.
  match_ = std::min(match_, agreed);
  become_probe(std::clamp<Index>(agreed + 1, 1, std::max<Index>(index, 1)));
}

void Peer::lost(Index last) {
  if (state_ != State::snapshot && last < match_) {
    probe::hit<"raft.acknowledged_entries_lost">();
    match_ = last;
    become_probe(last + 1);
  }
}

void Peer::resume() {
  probe_sent_ = false;
  empty_due = true;
}

void Peer::sent_snapshot(Index index) {
  invariant(state_ != State::snapshot, "a follower gets one snapshot at a time");
  state_ = State::snapshot;
  snapshot_index_ = index;
  inflight_.clear();
}

void Peer::snapshot_reported(bool arrived) {
  if (state_ == State::snapshot) {
    become_probe(arrived ? std::max(match_, snapshot_index_) + 1 : match_ + 1);
    probe_sent_ = true;  // the next append waits for an acknowledgement or a heartbeat_reply
  }
}

void Peer::become_probe(Index next) {
  invariant(next >= 1, "a probe follows an index that can exist");
  state_ = State::probe;
  next_ = next;
  probe_sent_ = false;
  inflight_.clear();
}

}  // namespace raft
