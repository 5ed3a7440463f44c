// System calls that map memory and files.
#include <linux/membarrier.h>

#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

Address map_memory(Process& process, Address at, std::size_t bytes, int protection, int flags,
                   int number, off_t offset) {
  constexpr Address kLow_begin = 0x4000'0000;  // of MAP_32BIT, which has a gigabyte
  Memory& memory = *process.memory;
  require(bytes > 0 && offset % kPage == 0 && (flags & MAP_TYPE) != 0, EINVAL);
  require((flags & MAP_HUGETLB) == 0, ENOMEM);  // no huge pages are reserved
  require(at != 0 || (flags & (MAP_FIXED | MAP_FIXED_NOREPLACE)) == 0, EPERM);
  if ((flags & MAP_FIXED) == 0 && (at % kPage != 0 || !memory.is_free(at, bytes))) {
    require((flags & MAP_FIXED_NOREPLACE) == 0, EEXIST);
    for (at = (flags & MAP_32BIT) != 0 ? kLow_begin : 0; at != 0 && !memory.is_free(at, bytes);) {
      require((at += kPage) < 2 * kLow_begin, ENOMEM);
    }
  }
  const bool is_shared = (flags & MAP_SHARED) != 0;
  if ((flags & MAP_ANONYMOUS) != 0) {
    return memory.map(at, bytes, protection, {}, is_shared);
  }
  const std::shared_ptr<OpenFile> file = process.descriptors.at(number).file;
  require((file->flags & O_PATH) == 0, EBADF);
  // MAP_SYNC is for persistent memory. A database that gets it syncs its log no more.
  require((flags & MAP_TYPE) != MAP_SHARED_VALIDATE || (flags & MAP_SYNC) == 0, EOPNOTSUPP);
  Backing backing = file->backing();
  const int access = file->flags & O_ACCMODE;
  require(
      access == O_RDWR || (access == O_RDONLY && !(is_shared && (protection & PROT_WRITE) != 0)),
      EACCES);
  backing.offset = offset;
  // Nothing changes a real file, so a private mapping of it is as good.
  return memory.map(at, bytes, protection, std::move(backing),
                    is_shared && !std::dynamic_pointer_cast<RealFile>(file));
}

long advise(Process& process, Address at, std::size_t bytes, unsigned advice) {
  require(advice <= MADV_PAGEOUT && at % kPage == 0, EINVAL);
  require(process.memory->has(at, bytes), ENOMEM);
  if (advice == MADV_WIPEONFORK || advice == MADV_KEEPONFORK) {
    process.memory->set_wiped_on_fork(at, bytes, advice == MADV_WIPEONFORK);
  }
  return advice == MADV_DONTNEED ? process.memory->stub().call(SYS_madvise, {at, bytes, advice})
                                 : 0;
}

long sync_mapping(Process& process, Address at, std::size_t bytes, int flags) {
  require(at % kPage == 0, EINVAL);
  require((flags & ~(MS_SYNC | MS_ASYNC | MS_INVALIDATE)) == 0 &&
              (flags & (MS_SYNC | MS_ASYNC)) != (MS_SYNC | MS_ASYNC),
          EINVAL);
  require(process.memory->has(at, bytes), ENOMEM);
  const Memory::Area* const area = process.memory->area_at(at);
  const auto mapped = std::dynamic_pointer_cast<MappedFile>(area ? area->object : nullptr);
  return mapped && (flags & MS_SYNC) != 0 ? mapped->sync() : 0;
}

}  // namespace

void add_memory(Calls& calls) {
  calls.add(SYS_mmap, map_memory);
  calls.add(SYS_munmap, [](Process& process, Address at, std::size_t bytes) {
    process.memory->unmap(at, bytes);
  });
  calls.add(SYS_mremap, [](Process& process, Address at, std::size_t bytes, std::size_t new_bytes,
                           int flags, Address to) {
    const bool is_fixed = flags == (MREMAP_MAYMOVE | MREMAP_FIXED);
    require(is_fixed || (flags & ~MREMAP_MAYMOVE) == 0, EINVAL);
    return process.memory->resize(at, bytes, new_bytes, flags != 0, is_fixed ? to : 0);
  });
  calls.add(SYS_mprotect, [](Process& process, Address at, std::size_t bytes, int protection) {
    process.memory->protect(at, bytes, protection);
  });
  calls.add(SYS_brk,
            [](Process& process, Address to) { return process.memory->move_heap_end(to); });
  calls.add(SYS_madvise, advise);
  calls.add(SYS_msync, sync_mapping);
  calls.add(SYS_mincore, [](Process& process, Address at, std::size_t bytes, Address resident) {
    require(at % kPage == 0, EINVAL);
    require(process.memory->has(at, bytes), ENOMEM);
    process.memory->require_writable(resident, whole_pages(bytes) / kPage);
    process.memory->write(resident, std::string(whole_pages(bytes) / kPage, '\1'));
  });
  calls.add_constant(0, {SYS_mlock, SYS_mlock2, SYS_munlock, SYS_mlockall, SYS_munlockall});
  // Only one thread runs at a time, so each barrier is there already.
  calls.add(SYS_membarrier, [](Process&, int command) {
    constexpr int kCommands = MEMBARRIER_CMD_REGISTER_PRIVATE_EXPEDITED_SYNC_CORE * 2 - 1;
    require((command & ~kCommands) == 0, EINVAL);
    return command == MEMBARRIER_CMD_QUERY ? kCommands : 0;
  });
  calls.add_constant(-ENOSPC, {SYS_pkey_alloc});  // as on a processor without protection keys
  calls.add_constant(-ENOSYS, {SYS_get_mempolicy, SYS_set_mempolicy, SYS_mbind});
}

}  // namespace guests::kernel
