#include "properties/lottery/monitors/raft/raft_leading.h"

namespace properties {

template <class Predicate>
bool RaftLeading::has_majority(const RaftStep& step, bool with_itself, Predicate predicate) const {
  return step.most_voters([&](raft::NodeId id) {
    const auto follower = followers_.find(id);
    return follower == followers_.end() ? with_itself
                                        : follower->second.counts() && predicate(follower->second);
  });
}

RaftLeading::RaftLeading(RaftStep& election) {
  const raft::Index next = election.before.end.index + 1;
  election.require(election.after.end == raft::Core::LogEnd{election.after.term, next},
                   "a new leader appends an entry of its term");
  adopt_members(election, next);
}

void RaftLeading::adopt_members(const RaftStep& step, raft::Index next) {
  const raft::Configuration& members = step.core->configuration();
  std::erase_if(followers_, [&](const auto& each) { return !members.contains(each.first); });
  for (const auto* const ids : {&members.voters, &members.learners}) {
    for (const raft::NodeId id : *ids) {
      followers_.try_emplace(id, id, next);
    }
  }
  followers_.erase(step.options->id);
}

void RaftLeading::judge(RaftStep& step) {
  if (step.is(raft::Verb::change)) {
    adopt_members(step, step.after.end.index + 1);
  }
  for (auto& [id, follower] : followers_) {
    follower.take_input(step);
  }
  judge_commit(step);
  judge_transfer(step);
  if (step.is(raft::Verb::tick)) {
    judge_tick(step);
  }
  if (step.after.leads()) {
    for (auto& [id, follower] : followers_) {
      follower.judge_output(step);
    }
  }
}

void RaftLeading::judge_commit(RaftStep& step) {
  saving_ = step.is(raft::Verb::ready) ? step.after.end.index : saving_;
  saved_ = step.is(raft::Verb::advance) ? saving_ : saved_;
  const auto is_safe = [&](raft::Index index) {
    return step.core->term_at(index) == step.after.term &&
           has_majority(step, saved_ >= index,
                        [&](const RaftPipeline& each) { return each.match() >= index; });
  };
  const raft::Index commit = step.after.commit;
  if (commit > step.before.commit) {
    step.require(is_safe(commit),
                 "a leader commits only an entry of its term that a majority has saved");
    must_resign_ = step.core->configuration_committed() &&
                   !step.core->configuration().contains(step.options->id);
  }
  const bool is_acknowledged = step.handles(raft::MessageKind::append_reply) && !step.in.reject &&
                               followers_.contains(step.in.from);
  if (is_acknowledged || step.is(raft::Verb::advance)) {
    step.require(!is_safe(commit + 1), "a leader commits as soon as it may");
  }
}

void RaftLeading::judge_tick(RaftStep& step) {
  ++ticks_;
  successor_ = ticks_ < transfer_until_tick_ ? successor_ : raft::kNobody;
  must_resign_ =
      !has_majority(step, true, [&](const RaftPipeline& each) { return each.is_heard(step); });
  if (must_resign_ || !step.after.leads()) {
    return;
  }
  require_heartbeats(step, ticks_ % step.options->heartbeat_ticks == 0);
  const auto is_same = [&](const auto& told, const auto& own) {
    return told.first == own.first && told.second == own.second.progress(step);
  };
  step.require(std::ranges::equal(step.core->progress(), followers_, is_same),
               "a leader knows of its followers what their replies have said");
  step.require(
      step.core->leads_with_quorum() == (step.core->term_at(step.after.commit) == step.after.term),
      "a leader serves once it has committed an entry of its term");
}

void RaftLeading::judge_transfer(RaftStep& step) {
  if (step.is(raft::Verb::propose)) {
    step.require((step.after.end.index > step.before.end.index) == (successor_ == raft::kNobody),
                 "a leader takes proposals, except during a transfer");
  }
  const bool begins = step.is(raft::Verb::transfer_leadership) && successor_ == raft::kNobody &&
                      followers_.contains(step.call.number) &&
                      step.core->configuration().is_voter(step.call.number);
  if (begins) {
    successor_ = step.call.number;
    transfer_until_tick_ = ticks_ + step.options->election_ticks;
  }
  const bool hears = step.handles(raft::MessageKind::append_reply) && !step.in.reject &&
                     step.in.from == successor_;
  const bool is_due = (begins || hears) && followers_.contains(successor_) &&
                      followers_.at(successor_).match() == step.after.end.index;
  step.require(is_due ? step.sent_to(successor_, raft::MessageKind::timeout_now) != nullptr
                      : step.count_sent(raft::MessageKind::timeout_now) == 0,
               "leadership is handed over exactly when the successor has the whole log");
}

bool RaftLeading::has_confirmed(const RaftStep& step, std::uint64_t read_round) const {
  return has_majority(step, true,
                      [&](const RaftPipeline& each) { return each.read_round() >= read_round; });
}

void RaftLeading::require_heartbeats(RaftStep& step, bool are_due) const {
  step.require(
      step.count_sent(raft::MessageKind::heartbeat) == (are_due ? std::ssize(followers_) : 0),
      "heartbeats are sent at their interval and for reads, and only then");
  if (!are_due) {
    return;
  }
  for (const auto& [id, follower] : followers_) {
    const raft::Message* const beat = step.sent_to(id, raft::MessageKind::heartbeat);
    step.require(beat != nullptr && beat->commit == std::min(step.after.commit, follower.match()),
                 "a heartbeat commits the entries that its receiver has acknowledged");
  }
}

}  // namespace properties
