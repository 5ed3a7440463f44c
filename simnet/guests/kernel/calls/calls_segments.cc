// System calls for the shared memory of System V.
#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

int get_segment(Process& process, key_t key, std::size_t bytes, int flags) {
  shmid_ds wanted{};
  wanted.shm_perm.__key = key;
  wanted.shm_perm.uid = wanted.shm_perm.cuid = process.user.effective;
  wanted.shm_perm.gid = wanted.shm_perm.cgid = process.group.effective;
  wanted.shm_perm.mode = static_cast<mode_t>(flags) & ACCESSPERMS;
  wanted.shm_segsz = bytes;
  wanted.shm_cpid = process.id;
  return process.kernel.segments.get(wanted, flags, process.kernel.next_id(),
                                     process.memory->stub().group());
}

Address attach_segment(Process& process, int id, Address at, int flags) {
  const std::shared_ptr<Segment> segment = process.kernel.segments.at(id);
  const std::size_t bytes = segment->status.shm_segsz;
  at -= (flags & SHM_RND) != 0 ? at % kPage : 0;
  require(at == 0 || (flags & SHM_REMAP) != 0 || process.memory->is_free(at, bytes), EINVAL);
  const int protection = PROT_READ | ((flags & SHM_RDONLY) != 0 ? 0 : PROT_WRITE) |
                         ((flags & SHM_EXEC) != 0 ? PROT_EXEC : 0);
  return process.memory->map(at, bytes, protection, {segment, segment->descriptor.number()}, true);
}

void detach_segment(Process& process, Address at) {
  const Memory::Area* const area = process.memory->area_at(at);
  const auto segment = std::dynamic_pointer_cast<Segment>(area == nullptr ? nullptr : area->object);
  require(segment && area->origin == at, EINVAL);
  process.memory->unmap(at, segment->status.shm_segsz);
}

shmatt_t attachments_of(const Kernel& kernel, const std::shared_ptr<Segment>& segment) {
  shmatt_t count = 0;
  for (const Process& process : kernel.processes) {
    if (process.memory && !process.holds_parent) {
      count += static_cast<shmatt_t>(
          std::ranges::count_if(process.memory->areas(),
                                [&](const auto& area) { return area.second.object == segment; }));
    }
  }
  return count;
}

void control_segment(Process& process, int id, int command, Pointer<shmid_ds> status) {
  const std::shared_ptr<Segment> segment = process.kernel.segments.at(id);
  if (command == IPC_RMID) {
    process.kernel.segments.remove(id);
  } else if (command == IPC_STAT) {
    shmid_ds told = segment->status;
    told.shm_nattch = attachments_of(process.kernel, segment);
    process.memory->write(status.at, bytes_of(told));
  } else if (command == IPC_SET) {
    const ipc_perm wanted = process.memory->read<shmid_ds>(status.at).shm_perm;
    ipc_perm& rights = segment->status.shm_perm;
    rights.uid = wanted.uid;
    rights.gid = wanted.gid;
    rights.mode = (rights.mode & ~ACCESSPERMS) | (wanted.mode & ACCESSPERMS);
  } else {
    require(command == SHM_LOCK || command == SHM_UNLOCK, EINVAL);
  }
}

}  // namespace

void add_segments(Calls& calls) {
  calls.add(SYS_shmget, get_segment);
  calls.add(SYS_shmat, attach_segment);
  calls.add(SYS_shmdt, detach_segment);
  calls.add(SYS_shmctl, control_segment);
}

}  // namespace guests::kernel
