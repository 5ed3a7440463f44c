#include "system/lottery/simulated/staff/maintenance.h"

#include <algorithm>
#include <utility>

#include "system/lottery/simulated/staff/stand_in.h"
#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kPauseMin = std::chrono::seconds(10);
constexpr std::uint64_t kPauseSpread_ms = 60'000;
constexpr std::uint64_t kAwaySpread_ms = 5000;
constexpr env::Duration kStaffAsksAgain = std::chrono::milliseconds(500);

std::chrono::milliseconds up_to(env::Env& env, std::string_view purpose, std::uint64_t spread_ms) {
  return std::chrono::milliseconds(env.random(purpose) % spread_ms);
}

}  // namespace

Maintenance::Maintenance(env::Env& env, const LedgerMembers& members)
    : env_(env), members_(members), ledger_(env, members), stopped_(env), work_(env) {}

void Maintenance::start() { work_.spawn(work()); }

void Maintenance::stop() {
  stopping_ = true;
  stopped_.notify_all();
}

env::awaitable<void> Maintenance::drain(env::Instant deadline) {
  stop();
  co_await work_.join(deadline);
}

env::awaitable<MembersView> Maintenance::insist(std::string_view action, std::uint64_t member) {
  for (;;) {
    MemberChange change{std::string(action), static_cast<std::int64_t>(member)};
    const env::Result<LedgerReply> reply = co_await ledger_.change_member(std::move(change));
    if (reply && reply->status == 200) {
      co_return rpc::decode<MembersView>(reply->body);
    }
    co_await env::sleep_for(env_, kStaffAsksAgain);
  }
}

env::awaitable<void> Maintenance::bring_back(LedgerMember member) {
  co_await insist("add", member.id);
  if (!member.learner) {
    co_await insist("promote", member.id);
  }
}

env::awaitable<void> Maintenance::make_learner(std::uint64_t member) {
  co_await insist("remove", member);
  co_await insist("add", member);
}

// Learns the present members by a change that changes nothing, or brings back the first one.
env::awaitable<void> Maintenance::complete_the_group() {
  const MembersView present = co_await insist("add", members_.front().id);
  for (const LedgerMember& member : members_) {
    const auto id = static_cast<std::int64_t>(member.id);
    const bool votes = std::ranges::count(present.voters, id) != 0;
    const bool follows = std::ranges::count(present.learners, id) != 0;
    if (!votes && !(follows && member.learner)) {
      probe::hit<"maintenance.group_completed">();
      LedgerMember copy = member;
      co_await bring_back(std::move(copy));
    }
  }
  for (const LedgerMember& member : members_) {
    if (member.learner && std::ranges::count(present.voters, member.id) != 0) {
      co_await make_learner(member.id);  // it stood in for somebody
    }
  }
}

env::awaitable<void> Maintenance::work() {
  for (;;) {
    co_await complete_the_group();
    const env::Instant next =
        env_.now() + kPauseMin + up_to(env_, "maintenance.pause", kPauseSpread_ms);
    while (!stopping_ && env_.now() < next) {
      co_await stopped_.wait_until(next);
    }
    if (stopping_) {
      co_return;
    }
    LedgerMember member = members_[env_.random("maintenance.member") % members_.size()];
    const std::optional<LedgerMember> stand_in = stand_in_for(members_, member);
    if (stand_in) {
      probe::hit<"maintenance.stand_in_votes">();
      co_await insist("promote", stand_in->id);
    }
    co_await insist("remove", member.id);
    probe::hit<"maintenance.replica_taken_out">();
    const std::chrono::milliseconds away = up_to(env_, "maintenance.away", kAwaySpread_ms);
    co_await env::sleep_for(env_, away);
    co_await bring_back(std::move(member));
    if (stand_in) {
      co_await make_learner(stand_in->id);
    }
  }
}

}  // namespace lottery
