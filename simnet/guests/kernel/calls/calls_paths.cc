// System calls that find files by their names, and those about what a file is like.
#include <dirent.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <cstdio>
#include <cstring>

#include "simnet/disk.h"
#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/name_order.h"

namespace guests::kernel {
namespace {

std::string resolve(Process& process, Path path, int at = AT_FDCWD) {
  const std::string& from = at == AT_FDCWD || path.starts_with('/')
                                ? process.files.working_folder
                                : process.descriptors.as<Folder>(at, ENOTDIR)->path;
  // What ".." leaves must be a folder.
  if (const std::size_t up = path.find("/..");
      up != 0 && up != Path::npos &&
      (path.substr(up) == "/.." || path.substr(up).starts_with("/../"))) {
    require(S_ISDIR(process.files.status(FileSystem::joined(from, path.substr(0, up))).st_mode),
            ENOTDIR);
  }
  std::string whole = FileSystem::joined(from, path);
  const auto folder = path.ends_with('/') ? process.files.find(whole) : std::nullopt;
  require(!folder || S_ISDIR(folder->st_mode), ENOTDIR);
  return whole;
}

int open_at(Process& process, int at, Path path, int flags, mode_t mode) {
  const int number = process.descriptors.first_free();
  require((flags & O_CREAT) == 0 || !path.ends_with('/'), EISDIR);
  const auto file = process.files.open(resolve(process, path, at), flags, mode);
  file->flags = flags & (O_ACCMODE | O_APPEND | O_SYNC | O_DIRECT);
  return process.descriptors.add(file, flags, number);
}

void status_at(Process& process, int at, Path path, struct stat& into, int flags) {
  const bool of_descriptor = path.empty() && (flags & AT_EMPTY_PATH) != 0;
  into = of_descriptor && at != AT_FDCWD
             ? process.descriptors.at(at).file->status()
             : process.files.status(resolve(process, of_descriptor ? "." : path, at));
}

void access_at(Process& process, int at, Path path, int wanted) {
  const mode_t mode = process.files.status(resolve(process, path, at)).st_mode;
  require((wanted & X_OK) == 0 || (mode & 0111) != 0, EACCES);
}

// Links of the real machine look like what they point to.
std::size_t read_link_at(Process& process, int at, Path path, Address into, std::size_t size) {
  if (path != "/proc/self/exe") {
    process.files.status(resolve(process, path, at));
    throw Failure{EINVAL};
  }
  const std::string target = process.files.program.substr(0, size);
  process.memory->write(into, target);
  return target.size();
}

void rename_at(Process& process, int from_at, Path from, int to_at, Path to, unsigned flags) {
  require((flags & ~RENAME_NOREPLACE) == 0, EINVAL);
  require(flags == 0 || !process.files.find(resolve(process, to, to_at)), EEXIST);
  process.files.rename(resolve(process, from, from_at), resolve(process, to, to_at));
}

void make_folder_at(Process& process, int at, Path path, mode_t mode) {
  process.files.make(resolve(process, path, at), S_IFDIR | (mode & ALLPERMS));
}

std::size_t list(Process& process, int number, Address into, unsigned size) {
  const auto folder = process.descriptors.as<Folder>(number, ENOTDIR);
  process.memory->require_writable(into, size);
  if (folder->position == 0) {
    folder->names = process.files.names_in(folder->path);
    folder->names.insert(folder->names.begin(), {".", ".."});
    shuffle_names(process.machine.host(), folder->names);
  }
  std::string entries;
  for (; static_cast<std::size_t>(folder->position) < folder->names.size(); ++folder->position) {
    const std::string& name = folder->names[static_cast<std::size_t>(folder->position)];
    const auto length =
        static_cast<unsigned short>((offsetof(dirent64, d_name) + name.size() + 8) / 8 * 8);
    if (entries.size() + length > size) {
      require(!entries.empty(), EINVAL);
      break;
    }
    if (const auto status = process.files.find(FileSystem::joined(folder->path, name))) {
      dirent64 entry{status->st_ino,
                     folder->position + 1,
                     length,
                     static_cast<unsigned char>(IFTODT(status->st_mode)),
                     {}};
      name.copy(entry.d_name, NAME_MAX);
      entries += bytes_of(entry).substr(0, length);
    }
  }
  process.memory->write(into, entries);
  return entries.size();
}

// Without a path: of the descriptor.
simnet::FileNotes& notes_at(Process& process, int at, const char* path) {
  if (path == nullptr && !S_ISDIR(process.descriptors.at(at).file->status().st_mode)) {
    return process.descriptors.as<DiskFile>(at, EPERM)->handle.notes();
  }
  return process.files.notes(resolve(process, path == nullptr ? "." : path, at));
}

void set_mode_at(Process& process, int at, const char* path, mode_t mode) {
  simnet::FileNotes& notes = notes_at(process, at, path);
  notes.mode = (notes.mode & S_IFMT) | (mode & ALLPERMS);
}

void set_times_at(Process& process, int at, const char* path,
                  const std::array<timespec, 2>* times) {
  const timespec changed = times == nullptr ? timespec{0, UTIME_NOW} : (*times)[1];
  simnet::FileNotes& notes = notes_at(process, at, path);
  if (changed.tv_nsec != UTIME_OMIT) {
    notes.changed =
        changed.tv_nsec == UTIME_NOW ? process.machine.read(CLOCK_REALTIME) : length_of(changed);
  }
}

void describe_disk(Process& process, struct statfs& into) {
  into = {};
  into.f_bsize = into.f_frsize = kPage;
  into.f_blocks = into.f_files = 1 << 24;
  into.f_ffree = 1 << 23;
  into.f_bfree = into.f_bavail = process.machine.disk().is_full() ? 0 : 1 << 23;
  into.f_namelen = NAME_MAX;
}

void add_folders(Calls& calls) {
  calls.add(SYS_mkdirat, make_folder_at);
  calls.add(SYS_mkdir, [](Process& process, Path path, mode_t mode) {
    make_folder_at(process, AT_FDCWD, path, mode);
  });
  calls.add(SYS_rmdir, [](Process& process, Path path) {
    process.files.remove(resolve(process, path), true);
  });
  calls.add(SYS_getdents64, list);
  calls.add(SYS_chdir, [](Process& process, Path path) {
    require(S_ISDIR(process.files.status(resolve(process, path)).st_mode), ENOTDIR);
    process.files.working_folder = resolve(process, path);
  });
  calls.add(SYS_fchdir, [](Process& process, int at) {
    process.files.working_folder = resolve(process, ".", at);
  });
  calls.add(SYS_getcwd, [](Process& process, Address into, std::size_t size) {
    const std::string folder = process.files.working_folder + '\0';
    require(folder.size() <= size, ERANGE);
    process.memory->write(into, folder);
    return folder.size();
  });
}

void add_attributes(Calls& calls) {
  calls.add(SYS_newfstatat, status_at);
  for (const long number : {SYS_stat, SYS_lstat}) {
    calls.add(number, [](Process& process, Path path, struct stat& into) {
      status_at(process, AT_FDCWD, path, into, 0);
    });
  }
  calls.add(SYS_fstat, [](Process& process, int number, struct stat& into) {
    into = process.descriptors.at(number).file->status();
  });
  calls.add(SYS_faccessat, access_at);
  calls.add(SYS_faccessat2, access_at);
  calls.add(SYS_access, [](Process& process, Path path, int wanted) {
    access_at(process, AT_FDCWD, path, wanted);
  });
  calls.add(SYS_readlinkat, read_link_at);
  calls.add(SYS_readlink, [](Process& process, Path path, Address into, std::size_t size) {
    return read_link_at(process, AT_FDCWD, path, into, size);
  });
  calls.add(SYS_fchmodat, set_mode_at);
  calls.add(SYS_fchmod, [](Process& process, int number, mode_t mode) {
    set_mode_at(process, number, nullptr, mode);
  });
  calls.add(SYS_chmod, [](Process& process, const char* path, mode_t mode) {
    set_mode_at(process, AT_FDCWD, path, mode);
  });
  calls.add(SYS_umask, [](Process& process, mode_t mask) {
    return std::exchange(process.files.mask, mask & ACCESSPERMS);
  });
  calls.add(SYS_utimensat, set_times_at);
  calls.add(SYS_statfs, [](Process& process, Path path, struct statfs& into) {
    process.files.status(resolve(process, path));
    describe_disk(process, into);
  });
  calls.add(SYS_fstatfs, [](Process& process, int number, struct statfs& into) {
    process.descriptors.at(number);
    describe_disk(process, into);
  });
  calls.add_constant(0, {SYS_chown, SYS_fchown, SYS_lchown, SYS_fchownat});
  calls.add_constant(-EOPNOTSUPP, {SYS_getxattr, SYS_lgetxattr, SYS_fgetxattr, SYS_listxattr,
                                   SYS_llistxattr, SYS_flistxattr, SYS_setxattr, SYS_fsetxattr});
}

}  // namespace

void add_paths(Calls& calls) {
  add_folders(calls);
  add_attributes(calls);
  calls.add(SYS_openat, open_at);
  calls.add(SYS_open, [](Process& process, Path path, int flags, mode_t mode) {
    return open_at(process, AT_FDCWD, path, flags, mode);
  });
  calls.add(SYS_creat, [](Process& process, Path path, mode_t mode) {
    return open_at(process, AT_FDCWD, path, O_CREAT | O_WRONLY | O_TRUNC, mode);
  });
  calls.add(SYS_truncate, [](Process& process, Path path, off_t size) {
    const auto file = std::dynamic_pointer_cast<DiskFile>(
        process.files.open(resolve(process, path), O_WRONLY, 0));
    require(file != nullptr, EINVAL);
    file->truncate(size);
  });
  calls.add(SYS_unlinkat, [](Process& process, int at, Path path, int flags) {
    process.files.remove(resolve(process, path, at), (flags & AT_REMOVEDIR) != 0);
  });
  calls.add(SYS_unlink, [](Process& process, Path path) {
    process.files.remove(resolve(process, path), false);
  });
  calls.add(SYS_renameat2, rename_at);
  calls.add(SYS_renameat, [](Process& process, int from_at, Path from, int to_at, Path to) {
    rename_at(process, from_at, from, to_at, to, 0);
  });
  calls.add(SYS_rename, [](Process& process, Path from, Path to) {
    rename_at(process, AT_FDCWD, from, AT_FDCWD, to, 0);
  });
  calls.add_constant(-ENOSYS, {SYS_statx, SYS_openat2});
}

}  // namespace guests::kernel
