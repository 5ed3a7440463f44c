#include "simnet/guests/kernel/memory/shared_segments.h"

namespace guests::kernel {

int SharedSegments::get(const shmid_ds& wanted, int flags, int new_id,
                        std::shared_ptr<StubGroup> group) {
  constexpr std::size_t kMostSegments = 4096;  // SHMMNI
  const key_t key = wanted.shm_perm.__key;
  for (const auto& [id, segment] : kept_) {
    if (key != IPC_PRIVATE && segment->status.shm_perm.__key == key) {
      require((flags & (IPC_CREAT | IPC_EXCL)) != (IPC_CREAT | IPC_EXCL), EEXIST);
      require(wanted.shm_segsz <= segment->status.shm_segsz, EINVAL);
      return id;
    }
  }
  require(key == IPC_PRIVATE || (flags & IPC_CREAT) != 0, ENOENT);
  require(wanted.shm_segsz > 0 && wanted.shm_segsz < Memory::kEnd, EINVAL);
  require((flags & SHM_HUGETLB) == 0, ENOMEM);
  require(kept_.size() < kMostSegments, ENOSPC);
  const auto segment =
      std::make_shared<Segment>(std::move(group), "/SYSV", whole_pages(wanted.shm_segsz));
  segment->status = wanted;
  all_[new_id] = kept_[new_id] = segment;
  return new_id;
}

std::shared_ptr<Segment> SharedSegments::at(int id) const {
  const auto found = all_.find(id);
  require(found != all_.end() && !found->second.expired(), EINVAL);
  return found->second.lock();
}

void SharedSegments::remove(int id) {
  shmid_ds& status = at(id)->status;
  status.shm_perm.__key = IPC_PRIVATE;
  status.shm_perm.mode |= SHM_DEST;
  kept_.erase(id);
}

}  // namespace guests::kernel
