// System calls that map memory and files.
#include "simnet/guests/kernel/calls/calls.h"

namespace guests::kernel {
namespace {

char* map_disk_file(Process& process, char* at, std::size_t bytes, int protection, bool shared,
                    const std::shared_ptr<DiskFile>& file, off_t offset) {
  const int access = file->flags & O_ACCMODE;
  require(access == O_RDWR || (access == O_RDONLY && !(shared && (protection & PROT_WRITE) != 0)),
          EACCES);
  return process.files.shared.add(file, [&](int copy) {
    return std::span(
        process.memory.map(at, bytes, protection, copy, offset, shared ? MAP_SHARED : MAP_PRIVATE),
        whole_pages(bytes));
  });
}

char* map_memory(Process& process, char* at, std::size_t bytes, int protection, int flags,
                 int number, off_t offset) {
  require(bytes > 0 && offset % kPage == 0 && (flags & MAP_TYPE) != 0, EINVAL);
  if ((flags & MAP_32BIT) != 0) {
    throw Refusal{"with MAP_32BIT"};
  }
  if ((flags & MAP_FIXED) != 0) {
    process.files.shared.forget({at, whole_pages(bytes)});
  } else if (reinterpret_cast<std::uintptr_t>(at) % kPage != 0 ||
             !process.memory.is_free(at, bytes)) {
    require((flags & MAP_FIXED_NOREPLACE) == 0, EEXIST);
    at = nullptr;
  }
  const auto file = (flags & MAP_ANONYMOUS) != 0 ? nullptr : process.descriptors.at(number).file;
  if (!file || std::dynamic_pointer_cast<Device>(file)) {
    return process.memory.map(at, bytes, protection);
  }
  if (const auto real = std::dynamic_pointer_cast<RealFile>(file)) {
    require((flags & MAP_SHARED) == 0 || (protection & PROT_WRITE) == 0, EACCES);
    at = process.memory.map(at, bytes, protection, real->descriptor, offset);
    if (offset == 0) {
      process.memory.images[at] = real->path;
    }
    return at;
  }
  return map_disk_file(process, at, bytes, protection, (flags & MAP_SHARED) != 0,
                       process.descriptors.as<DiskFile>(number, ENODEV), offset);
}

}  // namespace

void add_memory(Calls& calls) {
  calls.add(SYS_mmap, map_memory);
  calls.add(SYS_munmap, [](Process& process, char* at, std::size_t bytes) {
    process.files.shared.forget({at, whole_pages(bytes)});
    process.memory.unmap(at, bytes);
  });
  calls.add(SYS_mremap,
            [](Process& process, char* at, std::size_t bytes, std::size_t new_bytes, int flags) {
              if ((flags & ~MREMAP_MAYMOVE) != 0 || process.files.shared.file_at(at) != nullptr) {
                throw Refusal{"for a file of its disk or a fixed place"};
              }
              return process.memory.resize(at, bytes, new_bytes, flags != 0);
            });
  calls.add(SYS_mprotect, [](Process& process, char* at, std::size_t bytes, int protection) {
    process.memory.protect(at, bytes, protection);
  });
  calls.add(SYS_madvise, [](Process& process, char* at, std::size_t bytes, int advice) {
    require(advice >= 0 && advice <= MADV_PAGEOUT, EINVAL);
    require(reinterpret_cast<std::uintptr_t>(at) % kPage == 0, EINVAL);
    require(process.memory.has(at, bytes), ENOMEM);
    return advice == MADV_DONTNEED && ::madvise(at, bytes, advice) != 0 ? -errno : 0;
  });
  calls.add(SYS_msync, [](Process& process, char* at, std::size_t bytes, int flags) {
    require(reinterpret_cast<std::uintptr_t>(at) % kPage == 0, EINVAL);
    require((flags & ~(MS_SYNC | MS_ASYNC | MS_INVALIDATE)) == 0 &&
                (flags & (MS_SYNC | MS_ASYNC)) != (MS_SYNC | MS_ASYNC),
            EINVAL);
    require(process.memory.has(at, bytes), ENOMEM);
    DiskFile* const file = process.files.shared.file_at(at);
    return file != nullptr && (flags & MS_SYNC) != 0 ? file->sync() : 0;
  });
  calls.add_constant(0, {SYS_mlock, SYS_mlock2, SYS_munlock, SYS_mlockall, SYS_munlockall});
  calls.add_constant(kPage, {SYS_brk});  // it never grows, so allocators map their memory
  calls.add_constant(
      -ENOSYS, {SYS_membarrier, SYS_get_mempolicy, SYS_set_mempolicy, SYS_mbind, SYS_pkey_alloc});
}

}  // namespace guests::kernel
