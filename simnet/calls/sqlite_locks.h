// SQLite runs inside a process, so its statements cross no network. Its locks stand in for them.
// Source: SQLite's "File Locking And Concurrency" and "WAL-mode File Format".
#pragma once

#include <optional>
#include <set>

#include "simnet/calls/call.h"
#include "simnet/guests/lock_attempt.h"

namespace calls {

// Of one machine.
class SqliteLocks {
 public:
  // The operation is "read FILE" or "write FILE" for the lock with which such a transaction begins,
  // and "commit FILE" for the exclusive lock of a rollback journal. Null: it is another lock, or
  // the machine has only one process.
  std::optional<Request> request_for(const guests::LockAttempt& attempt);

  // Whether a single process uses SQLite. Its threads then share their locks, inside the process.
  bool are_unseen() const { return are_unseen_; }

 private:
  std::optional<Request> meaning_of(const guests::LockAttempt& attempt);

  std::set<std::string> with_log_;  // databases that have a write-ahead log
  bool are_unseen_ = false;
};

}  // namespace calls
