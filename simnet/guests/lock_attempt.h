// A guest is about to take a record lock with fcntl(F_SETLK). Program::before_lock is told of it.
#pragma once

#include <cstdint>
#include <string>

namespace guests {

struct LockAttempt {
  std::string file;  // its path in the guest
  int process = 0;
  bool is_exclusive = false;
  std::int64_t first_byte = 0;
  // The machine has only this process. Most of its further attempts are then not reported.
  bool is_alone = false;

  // While this is set, the thread waits before the attempt. It looks again each millisecond.
  bool waits = false;
  // Set after the attempt: another process has a lock that is in the way.
  bool was_refused = false;
};

}  // namespace guests
