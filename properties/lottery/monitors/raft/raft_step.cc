#include "properties/lottery/monitors/raft/raft_step.h"

#include "system/raft/impl.h"

namespace properties {
namespace {

RaftState raft_state_of(const raft::Core& core) {
  return {.role = core.role(),
          .term = core.term(),
          .vote = core.vote(),
          .leader = core.leader(),
          .silent_ticks = core.silent_ticks(),
          .first_index = core.first_index(),
          .end = {core.term_at(core.last_index()).value_or(0), core.last_index()},
          .commit = core.commit(),
          .applied = core.applied(),
          .may_vote = core.may_vote()};
}

RaftStep::Reception reception_of(const RaftStep& step) {
  using enum raft::MessageKind;
  using enum RaftStep::Reception;
  const raft::Message& in = step.in;
  if (in.to != step.options->id || in.from == in.to || !raft::is_well_formed(in)) {
    return ignore;
  }
  if (in.term < step.before.term) {
    return outdated;
  }
  const bool hears_leader =
      step.before.leads() || (step.before.leader != raft::kNobody &&
                              step.before.silent_ticks < step.options->election_ticks);
  const bool disturbs =
      (in.kind == vote || in.kind == pre_vote) && !in.force && in.term > step.before.term;
  return hears_leader && disturbs ? ignore : handle;  // thesis section 4.2.3
}

}  // namespace

void RaftStep::begin(const raft::Called& called, const raft::Options& node_options) {
  core = &called.core;
  options = &node_options;
  call = called.call;
  before = raft_state_of(*core);
  sent.clear();
  broken = nullptr;
  reception = Reception::ignore;
  if (call.message == nullptr) {
    return;
  }
  in = *std::exchange(call.message, nullptr);
  reception = reception_of(*this);
  had_previous = in.kind == raft::MessageKind::snapshot
                     ? core->term_at(in.snapshot.index) == in.snapshot.term
                     : core->term_at(in.log_index) == in.log_term;
  const auto lacking = std::ranges::find_if(in.entries, [this](const raft::Entry& entry) {
    return core->term_at(entry.index) != entry.term;
  });
  first_new = lacking == in.entries.end() ? std::nullopt : std::optional(lacking->index);
}

void RaftStep::end(const raft::Returned& returned) {
  after = raft_state_of(*core);
  ready = returned.ready;
  is_idle = !core->has_ready();
}

bool RaftStep::is_from_leader() const {
  using enum raft::MessageKind;
  return in.kind == append || in.kind == heartbeat || in.kind == snapshot;
}

bool RaftStep::names_next_term() const {
  using enum raft::MessageKind;
  return in.kind == pre_vote || (in.kind == pre_vote_reply && !in.reject);
}

const raft::Message* RaftStep::sent_to(raft::NodeId to, raft::MessageKind kind) const {
  const auto fits = [&](const raft::Message& each) { return each.to == to && each.kind == kind; };
  return std::ranges::count_if(sent, fits) == 1 ? &*std::ranges::find_if(sent, fits) : nullptr;
}

raft::Index RaftStep::last_not_after(raft::Index index, raft::Term term) const {
  index = std::min(index, after.end.index);
  while (index >= after.first_index && core->term_at(index) > term) {
    --index;
  }
  return index;
}

}  // namespace properties
