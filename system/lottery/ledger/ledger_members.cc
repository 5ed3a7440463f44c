// Changes of the ledger's members while it serves, as operators ask for them.
#include <algorithm>
#include <optional>
#include <utility>

#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/protocol/refusals.h"
#include "system/probe/probe.h"
#include "system/probe/threshold.h"

namespace lottery {
namespace {

// A learner that lags by more entries than this, or does not answer, must not vote yet: until it
// has caught up, the group would have a voter that cannot help to commit anything (Ongaro's thesis,
// section 4.2.1). A ledger with a single voter would come to a halt.
const probe::Threshold<std::uint64_t> kNearlyThere{"ledger.learner_lag_entries", 32, {1, 3}};

LedgerAnswer answer_with(const raft::Configuration& members) {
  MembersView view;
  view.voters.assign(members.voters.begin(), members.voters.end());
  view.learners.assign(members.learners.begin(), members.learners.end());
  return {200, rpc::encode(view), 0};
}

void insert(std::vector<raft::NodeId>& ids, raft::NodeId id) {
  ids.insert(std::ranges::lower_bound(ids, id), id);
}

// The members after the change. Null when the change makes no sense.
std::optional<raft::Configuration> after(raft::Configuration members, const MemberChange& wanted) {
  const auto id = static_cast<raft::NodeId>(wanted.member);
  if (wanted.action == "remove") {
    std::erase(members.voters, id);
    std::erase(members.learners, id);
  } else if (wanted.action == "add") {
    if (!members.contains(id)) {
      insert(members.learners, id);
    }
  } else if (wanted.action == "promote" && members.contains(id)) {
    if (std::erase(members.learners, id) != 0) {
      insert(members.voters, id);
    }
  } else {
    return std::nullopt;
  }
  return members;
}

bool lags(const raft::Core& core, raft::NodeId id) {
  const std::map<raft::NodeId, raft::Progress> progress = core.progress();
  const auto found = progress.find(id);
  return found == progress.end() || !found->second.recently_active || !found->second.counts ||
         found->second.match == 0 || found->second.match + kNearlyThere < core.last_index();
}

// Whether most of the voters have answered this leader lately, and count. Otherwise the change
// would be the last one for a while: the voters that are left could not commit anything (etcd
// refuses it, too).
bool can_commit(const raft::Core& core, const std::vector<raft::NodeId>& voters,
                raft::NodeId self) {
  const std::map<raft::NodeId, raft::Progress> progress = core.progress();
  const auto answering = std::ranges::count_if(voters, [&](raft::NodeId voter) {
    const auto found = progress.find(voter);
    return voter == self ||
           (found != progress.end() && found->second.recently_active && found->second.counts);
  });
  return 2 * static_cast<std::size_t>(answering) > voters.size();
}

}  // namespace

std::vector<raft::NodeId> LedgerNode::successors() const {
  std::vector<raft::NodeId> answering;
  std::vector<raft::NodeId> silent;
  for (const auto& [id, progress] : replica_->core().progress()) {
    if (replica_->core().configuration().is_voter(id)) {
      (progress.recently_active && progress.counts ? answering : silent).push_back(id);
    }
  }
  answering.insert(answering.end(), silent.begin(), silent.end());
  return answering;
}

ReplicaView LedgerNode::own_view() const {
  const raft::Core& core = replica_->core();
  const raft::Configuration& members = core.configuration();
  ReplicaView view;
  const auto leader = std::ranges::find(options_.members, replica_->leader(), &LedgerMember::id);
  view.leader = leader == options_.members.end() ? std::string() : leader->host;
  view.term = static_cast<std::int64_t>(core.term());
  view.applied = static_cast<std::int64_t>(replica_->applied());
  view.voters.assign(members.voters.begin(), members.voters.end());
  view.learners.assign(members.learners.begin(), members.learners.end());
  return view;
}

env::awaitable<LedgerAnswer> LedgerNode::change(MemberChange wanted, env::Instant deadline) {
  if (env_.now() > deadline) {  // its caller may have asked for the opposite since
    co_return error_answer(503, "too_late", "Nobody waits for this.");
  }
  if (!replica_->leads()) {
    co_return not_leader();
  }
  const bool known = std::ranges::count(options_.members, static_cast<std::uint64_t>(wanted.member),
                                        &LedgerMember::id) != 0;
  const raft::Core& core = replica_->core();
  const raft::Configuration now = core.configuration();
  const std::optional<raft::Configuration> next = after(now, wanted);
  if (!known || !next) {
    Reply reply = refuse(Refusal::bad_request);
    co_return LedgerAnswer{reply.status, std::move(reply.body), 0};
  }
  if (!core.configuration_committed()) {
    co_return error_answer(409, "busy", "Another change is under way.");
  }
  if (*next == now) {
    co_return answer_with(now);
  }
  if (wanted.action == "promote" && lags(core, static_cast<raft::NodeId>(wanted.member))) {
    probe::hit<"ledger.learner_may_not_vote_yet">();
    co_return error_answer(409, "behind", "This replica has not caught up yet.");
  }
  if (wanted.action == "remove" && now.is_voter(static_cast<raft::NodeId>(wanted.member)) &&
      !can_commit(core, next->voters, options_.id)) {
    probe::hit<"ledger.voter_may_not_leave_now">();
    co_return error_answer(409, "needed",
                           "Without this replica, too few voters would be left that answer.");
  }
  if (!next->is_voter(options_.id)) {  // this leader itself leaves: without it, an election is due
    co_await hand_over(deadline);
    if (!replica_->leads()) {
      co_return not_leader();
    }
  }
  const replica::Replica::Outcome outcome = co_await replica_->change(*next);
  if (outcome.result == replica::ProposeResult::committed) {
    co_return answer_with(*next);
  }
  if (outcome.result == replica::ProposeResult::unknown) {
    co_return error_answer(503, "unknown", "Another leader decides.");
  }
  co_return replica_->leads() ? error_answer(409, "busy", "Another change is under way.")
                              : not_leader();
}

}  // namespace lottery
