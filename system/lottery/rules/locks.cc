#include "system/lottery/rules/locks.h"

#include "system/lottery/protocol/refusals.h"
#include "system/probe/invariant.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

bool is_live(const LockView& lock, const LogPoint& at) { return at.now_us < lock.expires_at_us; }

bool fences(const std::optional<LockView>& lock, std::int64_t token, const LogPoint& at) {
  return !lock.has_value() || token != lock->token || !is_live(*lock, at);
}

}  // namespace

Reply Locks::run(const AcquireLock& command, const LogPoint& at) {
  if (command.owner.empty() || command.resource.empty() || command.ttl_us < 1 ||
      command.ttl_us > kMaxLockTtl_us) {
    return refuse(Refusal::bad_request);
  }
  const std::optional<LockView> held = lock(command.resource);
  if (held.has_value() && is_live(*held, at) && held->owner != command.owner) {
    probe::hit<"locks.refused_to_another_owner">();
    return refuse(Refusal::locked);
  }
  probe::hit_if<"locks.taken_over_after_the_lease">(held.has_value() && held->expires_at_us != 0 &&
                                                    held->owner != command.owner);
  probe::hit_if<"locks.taken_again_by_its_holder">(held.has_value() &&
                                                   held->owner == command.owner);
  const LockView granted{command.resource, command.owner, at.token(), at.now_us + command.ttl_us};
  invariant(granted.token > held.value_or(LockView()).token, "fencing tokens only grow");
  invariant(granted.expires_at_us > at.now_us, "a lock that is granted is live");
  database_.run(
      "REPLACE INTO locks(resource, owner, token, ttl_us, expires_at_us) "
      "VALUES (?1, ?2, ?3, ?4, ?5)",
      granted.resource, granted.owner, granted.token, command.ttl_us, granted.expires_at_us);
  return reply_with(200, granted);
}

Reply Locks::run(const RenewLock& command, const LogPoint& at) {
  std::optional<LockView> held = lock(command.resource);
  if (fences(held, command.token, at) || held->owner != command.owner) {
    probe::hit<"locks.renewal_refused">();
    return refuse(Refusal::not_holder);
  }
  set_expiry(*held, at.now_us + ttl_us(command.resource));
  invariant(is_live(*held, at), "a lock that is renewed is live");
  return reply_with(200, *held);
}

// A release is also accepted when the lease has ended. It changes nothing then, and a release that
// is repeated because its reply was lost gets the same reply.
Reply Locks::run(const ReleaseLock& command) {
  std::optional<LockView> held = lock(command.resource);
  if (!held.has_value() || command.token != held->token || command.owner != held->owner) {
    probe::hit<"locks.release_refused">();
    return refuse(Refusal::not_holder);
  }
  set_expiry(*held, 0);
  return reply_with(200, *held);
}

Reply Locks::run(const PutPlan& command, const LogPoint& at) {
  if (command.resource.empty() || command.value.size() > kMaxPlanBytes) {
    return refuse(Refusal::bad_request);
  }
  if (fences(lock(command.resource), command.token, at)) {
    probe::hit<"locks.write_fenced">();
    return refuse(Refusal::fenced);
  }
  const PlanView next{command.resource, command.generation, command.token, command.value};
  const PlanView current = plan(command.resource).value_or(PlanView{});
  const bool repeated = next.generation == current.generation && next.token == current.token &&
                        next.value == current.value;
  probe::hit_if<"locks.plan_written_twice">(repeated);
  if (!repeated && next.generation <= current.generation) {
    probe::hit<"locks.plan_superseded">();
    return refuse(Refusal::stale);
  }
  invariant(next.generation >= current.generation, "the generation of a plan never falls");
  database_.run("REPLACE INTO plans(resource, generation, token, value) VALUES (?1, ?2, ?3, ?4)",
                next.resource, next.generation, next.token, next.value);
  return reply_with(200, next);
}

bool Locks::is_held(std::string_view resource, std::int64_t token, const LogPoint& at) {
  return !fences(lock(resource), token, at);
}

std::optional<LockView> Locks::lock(std::string_view resource) {
  return database_
      .query("SELECT owner, token, expires_at_us FROM locks WHERE resource = ?1", resource)
      .first([&](const store::Query& row) {
        return LockView{std::string(resource), row.text(0), row.integer(1), row.integer(2)};
      });
}

std::optional<PlanView> Locks::plan(std::string_view resource) {
  return database_.query("SELECT generation, token, value FROM plans WHERE resource = ?1", resource)
      .first([&](const store::Query& row) {
        return PlanView{std::string(resource), row.integer(0), row.integer(1), row.text(2)};
      });
}

std::int64_t Locks::ttl_us(std::string_view resource) {
  return database_.integer("SELECT ttl_us FROM locks WHERE resource = ?1", resource);
}

void Locks::set_expiry(LockView& lock, std::int64_t expires_at_us) {
  lock.expires_at_us = expires_at_us;
  database_.run("UPDATE locks SET expires_at_us = ?2 WHERE resource = ?1", lock.resource,
                expires_at_us);
}

}  // namespace lottery
