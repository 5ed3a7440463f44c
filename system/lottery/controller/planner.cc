#include "system/lottery/controller/planner.h"

#include <algorithm>
#include <utility>

#include "system/probe/probe.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr env::Duration kPlanningRound = std::chrono::seconds(2);
constexpr std::chrono::seconds kLease(8);
// The holder renews its lease in the first round that finds less than this left of it. A round and
// its calls take less.
constexpr std::chrono::seconds kLeft(5);
constexpr std::string_view kCapacity = "capacity";

std::int64_t lease_us() { return std::chrono::microseconds(kLease).count(); }

}  // namespace

Planner::Planner(env::Env& env, PlannerOptions options)
    : env_(env),
      ledger_(env, options.ledger),
      fleet_(env, std::move(options.fleet)),
      rounds_(env),
      ending_(env) {}

std::shared_ptr<Planner> Planner::start(env::Env& env, PlannerOptions options) {
  auto planner = std::make_shared<Planner>(env, std::move(options));
  planner->rounds_.spawn(planner->plan_loop());
  return planner;
}

env::awaitable<void> Planner::drain(env::Instant deadline) {
  draining_ = true;
  ending_.notify_all();
  co_await rounds_.join(deadline);
  if (token_ != 0) {
    probe::hit<"planner.released_its_lock">();
    Command release = ReleaseLock{std::string(env_.host_name()), std::string(kCapacity), token_};
    co_await ledger_.propose(std::move(release), deadline);
  }
}

env::awaitable<void> Planner::plan_loop() {
  while (!draining_) {
    if (token_ == 0) {
      co_await take_lock();
    } else {
      co_await plan();
    }
    const auto jitter = static_cast<std::int64_t>(
        env_.random("planner.round") % static_cast<std::uint64_t>(kPlanningRound.count()));
    co_await ending_.wait_until(env_.now() + kPlanningRound / 2 + env::Duration(jitter));
  }
}

// Whether a planner holds the lock. A request for the lock costs an entry of the log even when it
// is refused, so a planner requests it only when the lease seems to have ended: by this server's
// clock, or because nobody has renewed it for as long as it lasts, should this clock be behind.
// A planner whose request was not answered may find that it is the holder itself. It takes the
// token, and is sure of the lock only when it has renewed it.
env::awaitable<bool> Planner::is_taken() {
  std::string resource(kCapacity);
  const env::Result<LedgerReply> reply = co_await ledger_.lock(std::move(resource));
  if (!reply || reply->status != 200) {
    co_return false;
  }
  const auto lock = rpc::decode_known<LockView>(reply->body);
  const std::int64_t end_us = lock.expires_at_us;
  if (std::exchange(lease_end_us_, end_us) != end_us) {
    renewed_at_ = env_.now();
  }
  const bool has_ended = env::to_unix_us(env_.wall_now()) >= end_us;
  if (std::exchange(is_unanswered_, false) && !has_ended && lock.owner == env_.host_name()) {
    token_ = lock.token;
    watermark_ = std::max(watermark_, reply->index);
  }
  co_return !has_ended && env_.now() < renewed_at_ + kLease;
}

env::awaitable<void> Planner::take_lock() {
  if (co_await is_taken()) {
    co_return;
  }
  Command acquire = AcquireLock{std::string(env_.host_name()), std::string(kCapacity), lease_us()};
  const env::Instant asked_at = env_.now();
  const env::Result<LedgerReply> reply = co_await ledger_.propose(std::move(acquire));
  is_unanswered_ = !reply;
  if (reply && reply->status == 200) {
    surely_until_ = asked_at + kLease;
    fleet_.take_over();
    token_ = rpc::decode_known<LockView>(reply->body).token;
    watermark_ = std::max(watermark_, reply->index);
  }
}

// Whether this planner still holds the lock, the ledger decides. Only a plan that the ledger has
// accepted is carried out.
env::awaitable<void> Planner::plan() {
  Proposals commands;
  std::optional<Next> next = co_await next_plan();
  const env::Instant asked_at = env_.now();
  if (next && !next->changes && asked_at + kLeft < surely_until_) {
    co_await fleet_.enact(next->generation - 1, std::move(next->plan.spares));
    co_return;
  }
  if (next) {
    commands.push_back(
        PutPlan{std::string(kCapacity), token_, next->generation, rpc::encode(next->plan)});
  }
  commands.push_back(RenewLock{std::string(env_.host_name()), std::string(kCapacity), token_});
  const std::vector<env::Result<LedgerReply>> replies =
      co_await ledger_.propose(std::move(commands));
  for (const env::Result<LedgerReply>& reply : replies) {
    watermark_ = std::max(watermark_, reply ? reply->index : 0);
  }
  if (replies.back() && replies.back()->status == 409) {
    probe::hit<"planner.lost_its_lock">();
    token_ = 0;
  }
  if (replies.back() && replies.back()->status == 200) {
    surely_until_ = asked_at + kLease;
  }
  if (next && replies.front() && replies.front()->status == 200) {
    co_await fleet_.enact(next->generation, std::move(next->plan.spares));
  }
}

env::awaitable<std::optional<Planner::Next>> Planner::next_plan() {
  Freshness freshness{std::string(kSession), watermark_};
  const env::Result<LedgerReply> known =
      co_await ledger_.plan(std::string(kCapacity), std::move(freshness));
  if (!known || (known->status != 200 && known->status != 404)) {
    co_return std::nullopt;
  }
  PlanView last;
  CapacityPlan before;
  if (known->status == 200) {
    last = rpc::try_decode_known<PlanView>(known->body).value_or(PlanView());
    before = rpc::try_decode_known<CapacityPlan>(last.value).value_or(CapacityPlan());
  }
  std::vector<std::string> spares = before.spares;
  if (env_.now() < surely_until_) {
    co_await fleet_.exchange(last.generation, std::move(spares));
  } else {
    fleet_.take_over();  // who is not sure of his lock tells the edges nothing, and knows nothing
  }
  Next next;
  std::vector<std::string> decided = fleet_.decide(before.spares);
  next.changes = last.generation == 0 || decided != before.spares;
  next.generation = last.generation + 1;
  next.plan = {std::move(decided), fleet_.users(), known->index};
  co_return next;
}

}  // namespace lottery
