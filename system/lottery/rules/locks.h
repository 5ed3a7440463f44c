// Locks with leases on log time and fencing tokens (S14), and plans whose generation grows (S24).
// The row of a lock outlives its lease, so the greatest token ever granted for a resource is always
// known. After Kleppmann's fencing tokens and the Jepsen analysis of etcd 3.4.3: token and lease
// are checked when a command is applied.
//
// Limits: the ledger has no queue of waiting owners; an owner that was refused asks again.
//
// Decisions:
// - A grant to the present owner has a new token. The owner's process may have restarted while a
//   write that it sent before is still under way, and that write must be refused because of the
//   greater token. The disadvantage: when an acquire is sent twice, the token in the first reply
//   may be out of date already. This is safe, because the ledger refuses that token and the owner
//   asks again.
// - An expired lease is not renewed, even if nobody else took the lock. Its holder has to acquire
//   the lock again and read again what it is about to change.
#pragma once

#include <optional>
#include <string_view>

#include "system/lottery/protocol/messages.h"
#include "system/lottery/rules/log_point.h"
#include "system/store/database.h"

namespace lottery {

class Locks {
 public:
  explicit Locks(store::Database& database) : database_(database) {}

  Reply run(const AcquireLock& command, const LogPoint& at);
  Reply run(const RenewLock& command, const LogPoint& at);
  Reply run(const ReleaseLock& command);
  Reply run(const PutPlan& command, const LogPoint& at);

  // Whether `token` is that of the live holder.
  bool is_held(std::string_view resource, std::int64_t token, const LogPoint& at);
  std::optional<LockView> lock(std::string_view resource);
  std::optional<PlanView> plan(std::string_view resource);

 private:
  void set_expiry(LockView& lock, std::int64_t expires_at_us);
  std::int64_t ttl_us(std::string_view resource);

  store::Database& database_;
};

}  // namespace lottery
