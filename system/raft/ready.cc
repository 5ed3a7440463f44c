// The driver's side of the core: what it takes out, confirms and compacts.
#include <algorithm>
#include <utility>

#include "system/probe/invariant.h"
#include "system/raft/impl.h"

namespace raft {

bool Core::Impl::has_ready() const {
  return hard_ != handed_hard_ || log_.has_unsaved() || snapshot_to_install_ ||
         !messages_.empty() || commit_ > handed_ || !reads_.empty() ||
         !snapshots_to_send_.empty() || appends_due_ || leader_reads_.wants_round();
}

// Appends and read rounds are created here and not when they become due, so that all proposals and
// reads since the last Ready share them.
Ready Core::Impl::ready() {
  invariant(commit_ <= log_.last_index(), "what is committed is in the log");
  invariant(commit_ >= log_.snapshot().index, "a snapshot covers only committed entries");
  invariant(applied_ <= handed_, "only what was handed out is applied");
  invariant(hard_.term >= log_.last_term(), "no entry is of a later term than the node");
  invariant(hard_.term >= handed_hard_.term, "the term never falls");
  invariant(implies(hard_.term == handed_hard_.term,
                    implies(hard_.vote != handed_hard_.vote, handed_hard_.vote == kNobody)),
            "a node votes once in a term");
  invariant(leads() == (leader_ == options_.id), "only a leader takes itself for the leader");
  invariant(implies(leads(), log_.last_term() == hard_.term),
            "a leader's log ends in its own term");
  invariant(implies(!leads(), peers_.empty()), "only a leader tracks followers");
  invariant(implies(!leads(), transferee_ == kNobody), "only a leader hands over its leadership");
  invariant(implies(!leads(), snapshots_to_send_.empty()), "only a leader sends snapshots");
  if (appends_due_) {
    flush_appends();
  }
  if (leader_reads_.wants_round()) {
    open_read_round();
  }
  Ready ready;
  if (hard_ != handed_hard_) {
    ready.hard_state = handed_hard_ = hard_;
  }
  ready.entries = log_.take_unsaved();
  ready.snapshot_to_install = std::exchange(snapshot_to_install_, std::nullopt);
  ready.messages = std::exchange(messages_, {});
  if (commit_ > handed_) {
    ready.committed = log_.slice(handed_ + 1, commit_);
    handed_ = commit_;
  }
  ready.reads = std::exchange(reads_, {});
  ready.snapshots_to_send = std::exchange(snapshots_to_send_, {});
  return ready;
}

void Core::Impl::advance() {
  log_.confirm_saved();
  applied_ = handed_;
  if (leads()) {
    advance_commit();
  }
  invariant(applied_ >= log_.snapshot().index, "the state covers the snapshot");
}

void Core::Impl::compact(Index index) {
  // After damage to the log, the state may be ahead of the entries that are committed and durable
  // in the log.
  index = std::min({index, applied_, commit_, log_.saved()});
  if (index > log_.snapshot().index) {
    log_.compact(index);
  }
  invariant(log_.snapshot().index <= commit_, "only committed entries are compacted");
}

SnapshotMark Core::Impl::mark_at_applied() const {
  const Index index = std::clamp(applied_, log_.snapshot().index, log_.last_index());
  return {index, *log_.term_at(index), log_.configuration_at(index)};
}

}  // namespace raft
