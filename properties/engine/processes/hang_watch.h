// Tells a process that hangs from one that is only slow. It hangs in two cases:
// - It, or one of its descendants, guests or served jobs (fork_server.h), has used up the limit of
//   processor time.
// - It is blocked: for kWaitsPerLimit times the limit, all of its threads and descendants have
//   slept and used no processor time at all. Whoever is runnable, stopped, frozen or waiting for
//   the disk does not sleep, and the time in which the watcher itself did not run does not count.
//
// Limits:
// - A process that polls for ever uses up its processor time only slowly.
// - Without /proc no process is found blocked, and descendants are unknown.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>

namespace traces {

// Microseconds that a process has kept a processor busy, without its children; 0: it is gone.
std::int64_t processor_us_of(pid_t process);

// Sends SIGKILL to a process and its descendants.
void kill_family(pid_t process);

class HangWatch {
 public:
  // `processor_us` measures `process` itself; empty: processor_us_of(). `now_us` is the time of a
  // clock that never goes back.
  HangWatch(pid_t process, std::int64_t limit_us, std::int64_t now_us,
            std::function<std::int64_t(pid_t)> processor_us = {});

  // Cheap enough for every turn of a loop. Empty the pipes of the process first, or it may sleep
  // because of the caller.
  bool hangs(std::int64_t now_us);

 private:
  pid_t process_;
  std::int64_t limit_us_;
  std::function<std::int64_t(pid_t)> processor_us_;
  std::int64_t looked_us_;
  // The processor times of the family at the last look. Null: somebody was awake.
  std::optional<std::map<pid_t, std::int64_t>> sleepers_;
  std::int64_t slept_us_ = 0;
};

}  // namespace traces
