#include "properties/lottery/monitors/raft/raft_pipeline.h"

namespace properties {

void RaftPipeline::take_input(const RaftStep& step) {
  silent_ticks_ += step.is(raft::Verb::tick) ? 1 : 0;
  owes_commit_ = owes_commit_ || step.after.commit > step.before.commit;
  if (step.is(raft::Verb::report_snapshot) && step.call.number == to_ &&
      phase_ == Phase::gets_snapshot) {
    probe_after(std::max(match_, step.call.has_arrived ? snapshot_ : 0));
    phase_ = Phase::has_probed;
  }
  const raft::Message& in = step.in;
  const bool is_about_log =
      step.handles(raft::MessageKind::append_reply) && in.log_index <= step.before.end.index;
  if (in.from != to_ || (!is_about_log && !step.handles(raft::MessageKind::heartbeat_reply))) {
    return;
  }
  silent_ticks_ = 0;
  counts_ = !in.force;
  if (!is_about_log) {
    on_heartbeat_reply(step);
  } else if (in.reject) {
    on_rejection(step);
  } else {
    match_ = std::max(match_, in.log_index);
    next_ = std::max(match_ + 1, phase_ == Phase::streams ? next_ : 0);
    in_flight_.erase(in_flight_.begin(), in_flight_.upper_bound(match_));
    if (phase_ != Phase::gets_snapshot || next_ >= step.after.first_index) {
      phase_ = Phase::streams;
    }
  }
}

void RaftPipeline::on_rejection(const RaftStep& step) {
  const raft::Message& in = step.in;
  const bool is_current =
      phase_ == Phase::streams ? in.log_index >= match_ : in.log_index + 1 == next_;
  if (is_current && phase_ != Phase::gets_snapshot) {
    const raft::Index agreed = step.last_not_after(in.hint_index, in.hint_term);
    match_ = std::min(match_, agreed);
    probe_after(in.log_index == 0 ? 0 : std::min(agreed, in.log_index - 1));
  }
}

void RaftPipeline::on_heartbeat_reply(const RaftStep& step) {
  read_round_ = std::max(read_round_, step.in.read_round);
  if (step.in.reject && step.in.hint_index < match_ && phase_ != Phase::gets_snapshot) {
    match_ = step.in.hint_index;
    probe_after(match_);
  }
  if (match_ < step.after.end.index) {  // an append or its reply may have been lost
    owes_question_ = true;
    phase_ = phase_ == Phase::has_probed ? Phase::may_probe : phase_;
  }
}

void RaftPipeline::judge_output(RaftStep& step) {
  std::optional<std::size_t> last_bytes;
  for (const raft::Message& message : step.sent) {
    if (message.to != to_ || message.kind != raft::MessageKind::append) {
      continue;
    }
    judge_append(step, message);
    const std::size_t limit = step.options->append_bytes_max;
    step.require(!last_bytes || (!message.entries.empty() &&
                                 *last_bytes + message.entries.front().data.size() > limit),
                 "entries that fit into one append travel together");
    last_bytes = 0;
    for (const raft::Entry& entry : message.entries) {
      *last_bytes += entry.data.size();
    }
    step.require(*last_bytes <= limit || message.entries.size() == 1,
                 "an append keeps to its size");
  }
  if (step.ready != nullptr && std::ranges::count(step.ready->snapshots_to_send, to_) != 0) {
    step.require(phase_ != Phase::gets_snapshot && next_ < step.after.first_index && is_heard(step),
                 "one snapshot at a time goes to a follower that answers and is behind the log");
    phase_ = Phase::gets_snapshot;
    snapshot_ = step.after.applied;
    in_flight_.clear();
  }
  step.require(
      !step.is_idle || !is_open(step) || !(owes_entries(step) || owes_question_ || owes_commit_),
      "a leader sends entries and its commit index as soon as the window allows");
}

void RaftPipeline::judge_append(RaftStep& step, const raft::Message& append) {
  const bool is_empty = append.entries.empty();
  step.require(is_open(step) && is_empty != owes_entries(step) &&
                   (!is_empty || owes_question_ || owes_commit_),
               "an append has a purpose, and a place in the window");
  step.require(append.log_index + 1 == next_ &&
                   append.log_term == step.core->term_at(append.log_index) &&
                   append.commit == step.after.commit,
               "an append continues where the follower is expected, and has the commit index");
  step.require(append.force == (is_empty && !owes_question_ && phase_ == Phase::streams),
               "an append asks for a reply unless it only has the commit index");
  owes_question_ = owes_commit_ = false;
  if (phase_ != Phase::streams) {
    phase_ = Phase::has_probed;
  } else if (!is_empty) {
    next_ += append.entries.size();
    in_flight_.insert(next_ - 1);
  }
}

void RaftPipeline::probe_after(raft::Index index) {
  phase_ = Phase::may_probe;
  next_ = index + 1;
  in_flight_.clear();
}

bool RaftPipeline::is_open(const RaftStep& step) const {
  return (phase_ == Phase::may_probe || phase_ == Phase::streams) &&
         next_ >= step.after.first_index;
}

bool RaftPipeline::owes_entries(const RaftStep& step) const {
  return next_ <= step.after.end.index && in_flight_.size() < step.options->inflight_max;
}

raft::Progress RaftPipeline::progress(const RaftStep& step) const {
  return {match_,
          next_,
          phase_ == Phase::gets_snapshot,
          is_heard(step),
          step.core->configuration().is_learner(to_),
          counts_};
}

}  // namespace properties
