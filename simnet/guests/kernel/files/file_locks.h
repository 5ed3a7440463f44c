// The advisory locks of a host: those of flock(2), and the record locks of fcntl(2).
#pragma once

#include <optional>

#include "simnet/guests/kernel/files/open_file.h"

namespace guests::kernel {

struct Lock {
  static constexpr off_t kNoEnd = INT64_MAX;

  ino_t file = 0;
  const void* owner = nullptr;  // a process, or an open file
  int process = -1;             // as F_GETLK tells it
  bool is_flock = false;        // the two kinds do not meet
  short type = F_UNLCK;
  off_t begin = 0;
  off_t end = kNoEnd;
};

class FileLocks {
 public:
  // Null: it can be set.
  const Lock* obstacle(const Lock& wanted) const;
  // Replaces what its owner has there. REQUIRES: no obstacle.
  void set(const Lock& wanted);
  bool has_any(const void* owner) const;
  bool has_all(const void* owner) const;  // of the record locks
  // Without a file: on all.
  void release(const void* owner, std::optional<ino_t> file = std::nullopt);
  // Whether the owner of its obstacle waits, maybe through others, for the owner of `wanted`.
  bool would_deadlock(const Lock& wanted) const;

  OpenFile changes;
  std::vector<const Lock*> awaited;  // by processes

 private:
  std::vector<Lock> held_;
};

}  // namespace guests::kernel
