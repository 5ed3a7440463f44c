// System calls about what a file is like: its kind, owner, permissions and times.
#include <sys/sysmacros.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/files/mounts.h"

namespace guests::kernel {
namespace {

bool means_descriptor(int at, Path path, int flags) {
  return path.empty() && (flags & AT_EMPTY_PATH) != 0 && at != AT_FDCWD;
}

std::string path_at(Process& process, int at, Path path, int flags) {
  return resolve(process, path.empty() && (flags & AT_EMPTY_PATH) != 0 ? "." : path, at,
                 (flags & AT_SYMLINK_NOFOLLOW) != 0 ? LastLink::kept : LastLink::followed);
}

long status_at(Process& process, int at, Path path, struct stat& into, int flags) {
  const std::optional<struct stat> found =
      means_descriptor(at, path, flags)
          ? process.descriptors.at(at).file->status()
          : process.kernel.files.find(path_at(process, at, path, flags));
  into = found.value_or(into);
  return found ? 0 : -ENOENT;
}

long extended_status_at(Process& process, int at, Path path, int flags, unsigned /*wanted*/,
                        struct statx& into) {
  struct stat it{};
  if (const long error = status_at(process, at, path, it, flags); error != 0) {
    return error;
  }
  const auto time = [](const timespec& plain) {
    return statx_timestamp{plain.tv_sec, static_cast<std::uint32_t>(plain.tv_nsec), 0};
  };
  into = {};
  into.stx_mask = STATX_BASIC_STATS;
  into.stx_blksize = static_cast<std::uint32_t>(it.st_blksize);
  into.stx_nlink = static_cast<std::uint32_t>(it.st_nlink);
  into.stx_uid = it.st_uid;
  into.stx_gid = it.st_gid;
  into.stx_mode = static_cast<std::uint16_t>(it.st_mode);
  into.stx_ino = it.st_ino;
  into.stx_size = static_cast<std::uint64_t>(it.st_size);
  into.stx_blocks = static_cast<std::uint64_t>(it.st_blocks);
  into.stx_atime = time(it.st_atim);
  into.stx_ctime = time(it.st_ctim);
  into.stx_mtime = time(it.st_mtim);
  into.stx_rdev_major = major(it.st_rdev);
  into.stx_rdev_minor = minor(it.st_rdev);
  into.stx_dev_major = major(it.st_dev);
  into.stx_dev_minor = minor(it.st_dev);
  return 0;
}

long access_at(Process& process, int at, Path path, int wanted, int flags) {
  struct stat status{};
  const long error = status_at(process, at, path, status, flags);
  if (error == 0 && (wanted & W_OK) != 0 && !means_descriptor(at, path, flags)) {
    require(!process.kernel.files.is_read_only(path_at(process, at, path, flags)), EROFS);
  }
  return error != 0 || (wanted & X_OK) == 0 || (status.st_mode & 0111) != 0 ? error : -EACCES;
}

// Of a device, a pipe or a socket a change is forgotten.
void change_notes(Process& process, int at, Path path, int flags,
                  const std::function<void(simnet::FileNotes&)>& change) {
  FileSystem& files = process.kernel.files;
  const auto open = means_descriptor(at, path, flags) ? process.descriptors.at(at).file : nullptr;
  const auto apply = [&](simnet::FileNotes& notes) {
    change(notes);
    notes.status_changed = process.machine.read(CLOCK_REALTIME);
  };
  if (const auto file = std::dynamic_pointer_cast<DiskFile>(open)) {
    apply(file->notes());
    files.inotifies.tell(file->own_name(), IN_ATTRIB);
  } else if (const std::string whole =
                 open ? open->description() : path_at(process, at, path, flags);
             whole.starts_with('/') && !S_ISCHR(files.status(whole).st_mode)) {
    apply(files.notes(whole));
    files.inotifies.tell(whole, IN_ATTRIB);
  }
}

void set_mode_at(Process& process, int at, Path path, mode_t mode, int flags) {
  change_notes(process, at, path, flags, [mode](simnet::FileNotes& notes) {
    notes.mode = (notes.mode & S_IFMT) | (mode & ALLPERMS);
  });
}

void set_owner_at(Process& process, int at, Path path, unsigned user, unsigned group, int flags) {
  change_notes(process, at, path, flags, [&](simnet::FileNotes& notes) {
    notes.user = user == UINT32_MAX ? notes.user : user;
    notes.group = group == UINT32_MAX ? notes.group : group;
  });
}

void set_times_at(Process& process, int at, const char* path, const std::array<timespec, 2>* times,
                  int flags) {
  const timespec changed = times == nullptr ? timespec{0, UTIME_NOW} : (*times)[1];
  change_notes(process, at, path == nullptr ? "" : path, path == nullptr ? AT_EMPTY_PATH : flags,
               [&](simnet::FileNotes& notes) {
                 if (changed.tv_nsec != UTIME_OMIT) {
                   notes.changed = changed.tv_nsec == UTIME_NOW
                                       ? process.machine.read(CLOCK_REALTIME)
                                       : length_of(changed);
                 }
               });
}

void describe_disk(Process& process, const std::string& path, struct statfs& into) {
  into = {};
  into.f_type = mount_point_of(path).magic;
  into.f_bsize = into.f_frsize = kPage;
  into.f_blocks = into.f_files = 1 << 24;
  into.f_ffree = 1 << 23;
  into.f_bfree = into.f_bavail = process.machine.disk().is_full() ? 0 : 1 << 23;
  into.f_namelen = NAME_MAX;
}

void add_changes(Calls& calls) {
  calls.add(SYS_fchmodat, [](Process& process, int at, Path path, mode_t mode) {
    set_mode_at(process, at, path, mode, 0);
  });
  calls.add(SYS_fchmod, [](Process& process, int number, mode_t mode) {
    set_mode_at(process, number, "", mode, AT_EMPTY_PATH);
  });
  calls.add(SYS_chmod, [](Process& process, Path path, mode_t mode) {
    set_mode_at(process, AT_FDCWD, path, mode, 0);
  });
  calls.add(SYS_fchownat, set_owner_at);
  calls.add(SYS_fchown, [](Process& process, int number, unsigned user, unsigned group) {
    set_owner_at(process, number, "", user, group, AT_EMPTY_PATH);
  });
  calls.add(SYS_chown, [](Process& process, Path path, unsigned user, unsigned group) {
    set_owner_at(process, AT_FDCWD, path, user, group, 0);
  });
  calls.add(SYS_lchown, [](Process& process, Path path, unsigned user, unsigned group) {
    set_owner_at(process, AT_FDCWD, path, user, group, AT_SYMLINK_NOFOLLOW);
  });
  calls.add(SYS_umask, [](Process& process, mode_t mask) {
    return std::exchange(process.mask, mask & ACCESSPERMS);
  });
  calls.add(SYS_utimensat, set_times_at);
}

}  // namespace

void add_attributes(Calls& calls) {
  add_changes(calls);
  calls.add(SYS_newfstatat, status_at);
  calls.add(SYS_statx, extended_status_at);
  calls.add(SYS_stat, [](Process& process, Path path, struct stat& into) {
    return status_at(process, AT_FDCWD, path, into, 0);
  });
  calls.add(SYS_lstat, [](Process& process, Path path, struct stat& into) {
    return status_at(process, AT_FDCWD, path, into, AT_SYMLINK_NOFOLLOW);
  });
  calls.add(SYS_fstat, [](Process& process, int number, struct stat& into) {
    into = process.descriptors.at(number).file->status();
  });
  calls.add(SYS_faccessat2, access_at);
  calls.add(SYS_faccessat, [](Process& process, int at, Path path, int wanted) {
    return access_at(process, at, path, wanted, 0);
  });
  calls.add(SYS_access, [](Process& process, Path path, int wanted) {
    return access_at(process, AT_FDCWD, path, wanted, 0);
  });
  calls.add(SYS_statfs, [](Process& process, Path path, struct statfs& into) {
    const std::string whole = resolve(process, path);
    process.kernel.files.status(whole);
    describe_disk(process, whole, into);
  });
  calls.add(SYS_fstatfs, [](Process& process, int number, struct statfs& into) {
    describe_disk(process, process.descriptors.at(number).file->description(), into);
  });
  calls.add_constant(-EOPNOTSUPP,
                     {SYS_getxattr, SYS_lgetxattr, SYS_fgetxattr, SYS_listxattr, SYS_llistxattr,
                      SYS_flistxattr, SYS_setxattr, SYS_lsetxattr, SYS_fsetxattr, SYS_removexattr,
                      SYS_lremovexattr, SYS_fremovexattr, SYS_name_to_handle_at});
}

}  // namespace guests::kernel
