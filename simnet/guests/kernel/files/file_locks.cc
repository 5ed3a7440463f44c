#include "simnet/guests/kernel/files/file_locks.h"

#include <algorithm>

namespace guests::kernel {
namespace {

bool meet(const Lock& a, const Lock& b) {
  return a.file == b.file && a.is_flock == b.is_flock && a.begin < b.end && b.begin < a.end;
}

}  // namespace

const Lock* FileLocks::obstacle(const Lock& wanted) const {
  const auto found = std::ranges::find_if(held_, [&](const Lock& other) {
    return wanted.type != F_UNLCK && other.owner != wanted.owner && meet(other, wanted) &&
           (other.type == F_WRLCK || wanted.type == F_WRLCK);
  });
  return found == held_.end() ? nullptr : &*found;
}

void FileLocks::set(const Lock& wanted) {
  std::vector<Lock> kept;
  Lock joined = wanted;
  for (const Lock& held : held_) {
    const bool touches = held.owner == wanted.owner && held.file == wanted.file &&
                         held.is_flock == wanted.is_flock && held.begin <= wanted.end &&
                         wanted.begin <= held.end;
    if (!touches) {
      kept.push_back(held);
    } else if (held.type == wanted.type) {
      joined.begin = std::min(joined.begin, held.begin);
      joined.end = std::max(joined.end, held.end);
    } else {
      if (held.begin < wanted.begin) {
        kept.emplace_back(held).end = wanted.begin;
      }
      if (wanted.end < held.end) {
        kept.emplace_back(held).begin = wanted.end;
      }
    }
  }
  if (wanted.type != F_UNLCK) {
    kept.push_back(joined);
  }
  held_ = std::move(kept);
  changes.announce(POLLIN);
}

bool FileLocks::has_any(const void* owner) const {
  return std::ranges::find(held_, owner, &Lock::owner) != held_.end();
}

bool FileLocks::has_all(const void* owner) const {
  return std::ranges::all_of(
      held_, [owner](const Lock& held) { return held.is_flock || held.owner == owner; });
}

void FileLocks::release(const void* owner, std::optional<ino_t> file) {
  if (std::erase_if(held_, [&](const Lock& held) {
        return held.owner == owner && held.file == file.value_or(held.file);
      }) > 0) {
    changes.announce(POLLIN);
  }
}

bool FileLocks::would_deadlock(const Lock& wanted) const {
  const Lock* held = obstacle(wanted);
  for (std::size_t steps = 0; held != nullptr && steps <= awaited.size(); ++steps) {
    if (held->owner == wanted.owner) {
      return true;
    }
    const auto next = std::ranges::find(awaited, held->owner, &Lock::owner);
    held = next == awaited.end() ? nullptr : obstacle(**next);
  }
  return false;
}

}  // namespace guests::kernel
