#include "properties/lottery/monitors/raft/raft_reads.h"

namespace properties {

void RaftReads::judge(RaftStep& step, const RaftLeading* leading) {
  if (step.handles(raft::MessageKind::read_index)) {
    asked_.push_back({step.in.from, step.in.read_id});
  } else if (step.is(raft::Verb::read_index) &&
             (step.after.leads() || step.after.leader == raft::kNobody)) {
    asked_.push_back({step.options->id, step.call.number});
  } else if (step.is(raft::Verb::read_index)) {
    const raft::Message* const question =
        step.sent_to(step.after.leader, raft::MessageKind::read_index);
    step.require(question != nullptr &&
                     forwarded_.emplace(question->read_id, Forwarded{step.call.number}).second,
                 "a follower asks its leader about a read, under a new id");
  }
  forward(step);
  if (leading != nullptr) {
    lead(step, *leading);
  } else {
    for (const Asked& read : std::exchange(asked_, {})) {
      due_.emplace(read.by, read.id, std::nullopt);
    }
  }
  take_answers(step);
}

void RaftReads::forward(RaftStep& step) {
  const bool is_leader_gone =
      step.after.leader != step.before.leader || step.after.term != step.before.term;
  for (auto each = forwarded_.begin(); each != forwarded_.end();) {
    Forwarded& read = each->second;
    read.ticks += step.is(raft::Verb::tick) ? 1 : 0;
    const bool is_lost = is_leader_gone || read.ticks >= step.options->election_ticks;
    if (is_lost ||
        (step.handles(raft::MessageKind::read_index_reply) && step.in.read_id == each->first)) {
      due_.emplace(step.options->id, read.id,
                   is_lost || step.in.reject ? std::nullopt : std::optional(step.in.log_index));
      each = forwarded_.erase(each);
    } else {
      ++each;
    }
  }
}

void RaftReads::lead(RaftStep& step, const RaftLeading& leading) {
  bool needs_round = false;
  for (Asked& read : asked_) {
    if (!read.index && step.core->term_at(step.after.commit) == step.after.term) {
      read.index = step.after.commit;
      read.round = round_ + 1;
    }
    needs_round = needs_round || read.round > round_;
  }
  const bool opens_round = needs_round && step.is(raft::Verb::ready);
  step.require(opens_round || !needs_round || !step.is_idle,
               "a read does not wait for the next heartbeat");
  if (step.is(raft::Verb::ready)) {
    leading.require_heartbeats(step, opens_round);
  }
  round_ += opens_round ? 1 : 0;
  const bool hears_member = step.handles(raft::MessageKind::heartbeat_reply) &&
                            step.core->configuration().contains(step.in.from);
  if (!opens_round && !hears_member) {
    return;
  }
  std::erase_if(asked_, [&](const Asked& read) {
    const bool is_confirmed =
        read.index && read.round <= round_ && leading.has_confirmed(step, read.round);
    if (is_confirmed) {
      due_.emplace(read.by, read.id, read.index);
    }
    return is_confirmed;
  });
}

void RaftReads::take_answers(RaftStep& step) {
  const auto take = [&](raft::NodeId to, const raft::ReadPoint& point) {
    const Answer answer{to, point.id, point.failed ? std::nullopt : std::optional(point.index)};
    step.require(
        !due_.extract(answer).empty(),
        "a read gets the commit index once a majority confirms the leader, and fails without one");
  };
  for (const raft::Message& message : step.sent) {
    if (message.kind == raft::MessageKind::read_index_reply) {
      take(message.to, {message.read_id, message.log_index, message.reject});
    }
  }
  if (step.ready != nullptr) {
    for (const raft::ReadPoint& point : step.ready->reads) {
      take(step.options->id, point);
    }
  }
  step.require(!step.is_idle || due_.empty(), "a read is answered as soon as its outcome is known");
}

}  // namespace properties
