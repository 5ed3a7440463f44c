#include "properties/lottery/monitors/raft/raft_elections.h"

namespace properties {
namespace {

// A node whose removal is not committed is free to choose (thesis section 4.2.2).
bool stands_for_election(const RaftStep& step) {
  const bool asks =
      step.count_sent(raft::MessageKind::pre_vote) + step.count_sent(raft::MessageKind::vote) > 0;
  return step.before.may_vote && !step.keeps_leading() &&
         (step.core->configuration().is_voter(step.options->id) ||
          (asks && !step.core->configuration_committed()));
}

void judge_outdated(RaftStep& step) {
  using enum raft::MessageKind;
  if (!step.is_from_leader() && step.in.kind != vote && step.in.kind != pre_vote) {
    step.require(step.sent.empty(), "a reply from an older term is dropped");
    return;
  }
  const raft::Message* const reply =
      step.sent_to(step.in.from, step.is_from_leader()  ? append_reply
                                 : step.in.kind == vote ? vote_reply
                                                        : pre_vote_reply);
  step.require(reply != nullptr && reply->reject && reply->term == step.after.term,
               "a leader or candidate of an older term is told the newer one");
}

}  // namespace

void RaftElections::judge(RaftStep& step, bool must_resign) {
  expected_ = step.before;
  if (must_resign) {
    follow_nobody(expected_.term);
  } else if (step.is(raft::Verb::tick) && !step.before.leads()) {
    on_tick(step);
  } else if (step.is(raft::Verb::campaign) && stands_for_election(step)) {
    campaign(step, raft::Role::candidate, true);
  } else if (step.is(raft::Verb::regain_vote)) {
    on_regain(step);
  } else if (step.reception == RaftStep::Reception::handle) {
    on_message(step);
  } else if (step.reception == RaftStep::Reception::outdated) {
    judge_outdated(step);
  } else if (step.is(raft::Verb::step)) {
    step.require(step.sent.empty(),
                 "a malformed message, or a candidate while a leader is heard, is ignored");
  }
  const RaftState& after = step.after;
  step.require(after.term == expected_.term,
               "the term rises by a newer message or an election, and only so");
  step.require(after.vote == expected_.vote, "a node remembers its vote for exactly one term");
  step.require(after.role == expected_.role, "timeouts, terms and majorities decide the role");
  step.require(after.leader == expected_.leader, "a node names the leader that it hears");
  step.require(
      after.leads() || after.silent_ticks == expected_.silent_ticks,
      "a leader, a granted vote and a new role restart the election timer, and nothing else");
}

void RaftElections::on_tick(RaftStep& step) {
  const std::uint32_t shortest = step.options->election_ticks;
  ++expected_.silent_ticks;
  if (step.after.silent_ticks != 0) {
    step.require(expected_.silent_ticks + 1 < 2 * shortest,
                 "an election timeout is less than twice the shortest");
    return;
  }
  step.require(expected_.silent_ticks >= shortest, "a node waits for its election timeout");
  expected_.silent_ticks = 0;
  expected_.leader = raft::kNobody;
  if (stands_for_election(step)) {
    campaign(step, raft::Role::pre_candidate, false);
  }
}

void RaftElections::on_message(RaftStep& step) {
  using enum raft::MessageKind;
  const raft::Message& in = step.in;
  if (in.term > expected_.term && !step.names_next_term()) {
    follow_nobody(in.term);
  }
  const bool is_awaited =
      (in.kind == vote_reply && expected_.role == raft::Role::candidate) ||
      (in.kind == pre_vote_reply && expected_.role == raft::Role::pre_candidate &&
       (in.reject || in.term == expected_.term + 1));
  if (step.is_from_leader() && !expected_.leads()) {
    expected_.role = raft::Role::follower;
    expected_.leader = in.from;
    expected_.silent_ticks = 0;
  } else if (in.kind == vote || in.kind == pre_vote) {
    on_request(step);
  } else if (is_awaited) {
    votes_.emplace(in.from, !in.reject);
    count_votes(step);
  } else if (in.kind == timeout_now && stands_for_election(step)) {
    campaign(step, raft::Role::candidate, true);
  }
}

void RaftElections::on_request(RaftStep& step) {
  using enum raft::MessageKind;
  const raft::Message& in = step.in;
  const raft::Core::LogEnd end{in.log_term, in.log_index};
  const bool is_free = in.kind == pre_vote
                           ? in.term > expected_.term
                           : expected_.vote == in.from || (expected_.vote == raft::kNobody &&
                                                           expected_.leader == raft::kNobody);
  const bool deserves = is_free && end >= step.before.end &&
                        (step.before.may_vote || (lost_end_ && end >= *lost_end_));
  const raft::Term term = deserves ? in.term : expected_.term;
  const raft::Message* const reply =
      step.sent_to(in.from, in.kind == vote ? vote_reply : pre_vote_reply);
  step.require(reply == nullptr ? term == 0 : reply->reject != deserves && reply->term == term,
               "a free vote goes to a candidate whose log is up to date, and others are refused");
  if (deserves && in.kind == vote) {
    expected_.vote = in.from;
    expected_.silent_ticks = 0;
  }
}

// The vote that was lost may have been given in that term.
void RaftElections::on_regain(const RaftStep& step) {
  lost_end_ = step.call.end;
  if (step.call.number > expected_.term) {
    follow_nobody(step.call.number);
  }
  if (step.call.number == expected_.term && expected_.vote == raft::kNobody) {
    expected_.vote = step.options->id;
  }
}

void RaftElections::follow_nobody(raft::Term term) {
  if (std::exchange(expected_.term, term) != term) {
    expected_.vote = raft::kNobody;
  }
  if (std::exchange(expected_.role, raft::Role::follower) != raft::Role::follower) {
    expected_.silent_ticks = 0;
  }
  expected_.leader = raft::kNobody;
}

void RaftElections::campaign(RaftStep& step, raft::Role role, bool is_forced) {
  const raft::NodeId self = step.options->id;
  const bool is_real = role == raft::Role::candidate;
  for (const raft::NodeId voter : step.core->configuration().voters) {
    const raft::Message* const asked =
        step.sent_to(voter, is_real ? raft::MessageKind::vote : raft::MessageKind::pre_vote);
    step.require(asked == nullptr
                     ? voter == self
                     : asked->term == expected_.term + 1 && asked->force == is_forced &&
                           raft::Core::LogEnd{asked->log_term, asked->log_index} == step.before.end,
                 "a candidate tells every other voter the next term and the end of its log");
  }
  expected_.role = role;
  expected_.leader = raft::kNobody;
  expected_.silent_ticks = 0;
  if (is_real) {
    ++expected_.term;
    expected_.vote = self;
  }
  votes_ = {{self, true}};
  count_votes(step);
}

void RaftElections::count_votes(RaftStep& step) {
  const auto grants = [this](raft::NodeId id) { return votes_.contains(id) && votes_.at(id); };
  if (!step.most_voters([&](raft::NodeId id) { return grants(id) || !votes_.contains(id); })) {
    follow_nobody(expected_.term);
  } else if (step.most_voters(grants) && expected_.role == raft::Role::pre_candidate) {
    campaign(step, raft::Role::candidate, false);
  } else if (step.most_voters(grants)) {
    expected_.role = raft::Role::leader;
    expected_.leader = step.options->id;
  }
}

}  // namespace properties
