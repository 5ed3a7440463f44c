// System calls that open, make, list, rename and remove files by their names.
#include <dirent.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdio>

#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/name_order.h"

namespace guests::kernel {
namespace {

std::string name_at(Process& process, int at, Path path) {
  return resolve(process, path, at, LastLink::kept);
}

// For a new file that is no folder, so that its name cannot end with a slash.
std::string new_name_at(Process& process, int at, Path path) {
  std::string name = name_at(process, at, path);
  require(!path.ends_with('/') || process.kernel.files.find(name), ENOENT);
  return name;
}

std::shared_ptr<DiskFile> make_at(Process& process, const std::string& path, mode_t mode) {
  return process.kernel.files.make(path, mode & ~process.mask, process.owner());
}

// fifo(7): an end waits for the other.
long meet_partner(Thread& thread, PipeEnd& end, int flags) {
  if ((flags & O_NONBLOCK) != 0) {
    return (flags & O_ACCMODE) == O_WRONLY && !end.has_met_partner() ? -ENXIO : 0;
  }
  const Watch watch(end, thread.waker(kAnyEvent));
  return thread.retry_for_thread([&] { return end.has_met_partner() ? 0 : -EAGAIN; });
}

long open_at(Thread& thread, int at, Path path, int flags, mode_t mode) {
  Process& process = thread.process;
  process.descriptors.first_free();
  if ((flags & O_PATH) != 0) {
    flags &= O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
  }
  require((flags & O_TMPFILE) != O_TMPFILE, EOPNOTSUPP);
  require((flags & O_CREAT) == 0 || !path.ends_with('/'), EISDIR);
  const bool is_new = (flags & (O_CREAT | O_EXCL)) == (O_CREAT | O_EXCL);
  const std::string whole = resolve(
      process, path, at, is_new || (flags & O_NOFOLLOW) != 0 ? LastLink::kept : LastLink::followed);
  const bool exists = process.kernel.files.find(whole).has_value();
  if (!exists && (flags & O_CREAT) == 0) {
    return -ENOENT;
  }
  const std::shared_ptr<OpenFile> file = exists && !is_new
                                             ? process.kernel.files.open(whole, flags)
                                             : make_at(process, whole, S_IFREG | (mode & ALLPERMS));
  file->flags = flags & (O_ACCMODE | O_APPEND | O_SYNC | O_DIRECT | O_PATH);
  const Inotifies& inotifies = process.kernel.files.inotifies;
  inotifies.tell(whole, IN_OPEN);
  file->tell_closed = [&inotifies, whole, wrote = (flags & O_ACCMODE) != O_RDONLY] {
    inotifies.tell(whole, wrote ? IN_CLOSE_WRITE : IN_CLOSE_NOWRITE);
  };
  auto* const end = dynamic_cast<PipeEnd*>(file.get());
  const long error = end == nullptr ? 0 : meet_partner(thread, *end, flags);
  return error != 0 ? error : process.descriptors.add(file, flags);
}

std::size_t read_link_at(Process& process, int at, Path path, Address into, int size) {
  require(size > 0, EINVAL);
  const std::string target = process.kernel.files.target_of(name_at(process, at, path))
                                 .substr(0, static_cast<std::size_t>(size));
  process.memory->write(into, target);
  return target.size();
}

void rename_at(Process& process, int from_at, Path from, int to_at, Path to, unsigned flags) {
  require((flags & ~RENAME_NOREPLACE) == 0, EINVAL);
  const std::string target = name_at(process, to_at, to);
  require(flags == 0 || !process.kernel.files.find(target), EEXIST);
  const std::string source = name_at(process, from_at, from);
  require(!to.ends_with('/') || S_ISDIR(process.kernel.files.status(source).st_mode), ENOTDIR);
  process.kernel.files.rename(source, target);
}

void link_at(Process& process, int from_at, Path from, int to_at, Path to, int flags) {
  const LastLink last = (flags & AT_SYMLINK_FOLLOW) != 0 ? LastLink::followed : LastLink::kept;
  process.kernel.files.link(resolve(process, from, from_at, last), new_name_at(process, to_at, to));
}

void make_link_at(Process& process, Path target, int at, Path path) {
  require(!target.empty(), ENOENT);
  process.kernel.files.make(new_name_at(process, at, path), S_IFLNK | ACCESSPERMS, process.owner(),
                            target);
}

void make_folder_at(Process& process, int at, Path path, mode_t mode) {
  make_at(process, name_at(process, at, path), S_IFDIR | (mode & ALLPERMS));
}

void make_node_at(Process& process, int at, Path path, mode_t mode) {
  mode |= (mode & S_IFMT) == 0 ? S_IFREG : 0;
  require(S_ISREG(mode) || S_ISFIFO(mode) || S_ISSOCK(mode), EPERM);
  make_at(process, new_name_at(process, at, path), mode);
}

void remove_at(Process& process, int at, Path path, int flags) {
  process.kernel.files.remove(name_at(process, at, path), (flags & AT_REMOVEDIR) != 0);
}

std::size_t list(Process& process, int number, Address into, unsigned size) {
  FileSystem& files = process.kernel.files;
  const auto folder = process.descriptors.as<Folder>(number, ENOTDIR);
  process.memory->require_writable(into, size);
  require(!folder->is_removed, ENOENT);
  if (folder->position == 0) {
    folder->names = files.names_in(folder->path);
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
    if (const auto status = files.find(files.resolve(folder->path, name, LastLink::kept))) {
      const dirent64 entry{status->st_ino,
                           folder->position + 1,
                           length,
                           static_cast<unsigned char>(IFTODT(status->st_mode)),
                           {}};
      const std::size_t end = entries.size() + length;
      entries.append(bytes_of(entry).substr(0, offsetof(dirent64, d_name)))
          .append(name)
          .resize(end);
    }
  }
  process.memory->write(into, entries);
  return entries.size();
}

void add_folders(Calls& calls) {
  calls.add(SYS_mkdirat, make_folder_at);
  calls.add(SYS_mkdir, [](Process& process, Path path, mode_t mode) {
    make_folder_at(process, AT_FDCWD, path, mode);
  });
  calls.add(SYS_rmdir,
            [](Process& process, Path path) { remove_at(process, AT_FDCWD, path, AT_REMOVEDIR); });
  calls.add(SYS_getdents64, list);
  calls.add(SYS_chdir, [](Process& process, Path path) {
    process.working_folder = process.kernel.files.open_folder(resolve(process, path));
  });
  calls.add(SYS_fchdir, [](Process& process, int at) {
    process.working_folder = process.descriptors.as<Folder>(at, ENOTDIR);
  });
  calls.add(SYS_getcwd, [](Process& process, Address into, std::size_t size) {
    const std::string folder = process.working_folder->path + '\0';
    require(!process.working_folder->is_removed, ENOENT);
    require(folder.size() <= size, ERANGE);
    process.memory->write(into, folder);
    return folder.size();
  });
}

void add_inotify(Calls& calls) {
  calls.add(SYS_inotify_init, [](Process& process) {
    return process.descriptors.add(process.kernel.files.inotifies.add(), 0);
  });
  calls.add(SYS_inotify_init1, [](Process& process, int flags) {
    require((flags & ~(IN_NONBLOCK | IN_CLOEXEC)) == 0, EINVAL);
    return process.descriptors.add(process.kernel.files.inotifies.add(), flags);
  });
  calls.add(SYS_inotify_add_watch, [](Process& process, int number, Path path, std::uint32_t mask) {
    const LastLink last = (mask & IN_DONT_FOLLOW) != 0 ? LastLink::kept : LastLink::followed;
    const struct stat file = process.kernel.files.status(resolve(process, path, AT_FDCWD, last));
    require((mask & IN_ONLYDIR) == 0 || S_ISDIR(file.st_mode), ENOTDIR);
    return process.descriptors.as<Inotify>(number, EINVAL)->add_watch(file.st_ino, mask);
  });
  calls.add(SYS_inotify_rm_watch, [](Process& process, int number, int watch) {
    process.descriptors.as<Inotify>(number, EINVAL)->remove_watch(watch);
  });
}

void add_links(Calls& calls) {
  calls.add(SYS_linkat, link_at);
  calls.add(SYS_link, [](Process& process, Path from, Path to) {
    link_at(process, AT_FDCWD, from, AT_FDCWD, to, 0);
  });
  calls.add(SYS_symlinkat, make_link_at);
  calls.add(SYS_symlink, [](Process& process, Path target, Path path) {
    make_link_at(process, target, AT_FDCWD, path);
  });
  calls.add(SYS_readlinkat, read_link_at);
  calls.add(SYS_readlink, [](Process& process, Path path, Address into, int size) {
    return read_link_at(process, AT_FDCWD, path, into, size);
  });
}

}  // namespace

std::string resolve(Process& process, Path path, int at, LastLink last) {
  const bool needs_no_folder = at == AT_FDCWD || path.starts_with('/');
  const std::shared_ptr<Folder> folder =
      needs_no_folder ? process.working_folder : process.descriptors.as<Folder>(at, ENOTDIR);
  require(!folder->is_removed || path.starts_with('/') || path.starts_with(".."), ENOENT);
  return process.kernel.files.resolve(folder->path, path, last);
}

void add_paths(Calls& calls) {
  add_folders(calls);
  add_links(calls);
  add_inotify(calls);
  calls.add(SYS_openat, open_at);
  calls.add(SYS_open, [](Thread& thread, Path path, int flags, mode_t mode) {
    return open_at(thread, AT_FDCWD, path, flags, mode);
  });
  calls.add(SYS_creat, [](Thread& thread, Path path, mode_t mode) {
    return open_at(thread, AT_FDCWD, path, O_CREAT | O_WRONLY | O_TRUNC, mode);
  });
  calls.add(SYS_mknodat, make_node_at);
  calls.add(SYS_mknod, [](Process& process, Path path, mode_t mode) {
    make_node_at(process, AT_FDCWD, path, mode);
  });
  calls.add(SYS_memfd_create, [](Process& process, Path name, unsigned flags) {
    require((flags & ~(MFD_CLOEXEC | MFD_ALLOW_SEALING)) == 0, EINVAL);
    const auto file =
        process.kernel.files.make_unnamed("memfd:" + std::string(name), process.owner());
    file->notes().mode = S_IFREG | ACCESSPERMS;
    return process.descriptors.add(file, (flags & MFD_CLOEXEC) != 0 ? O_CLOEXEC : 0);
  });
  calls.add(SYS_truncate, [](Process& process, Path path, off_t size) {
    const auto file = std::dynamic_pointer_cast<DiskFile>(
        process.kernel.files.open(resolve(process, path), O_WRONLY));
    require(file != nullptr, EINVAL);
    file->truncate(size);
  });
  calls.add(SYS_unlinkat, remove_at);
  calls.add(SYS_unlink, [](Process& process, Path path) { remove_at(process, AT_FDCWD, path, 0); });
  calls.add(SYS_renameat2, rename_at);
  calls.add(SYS_renameat, [](Process& process, int from_at, Path from, int to_at, Path to) {
    rename_at(process, from_at, from, to_at, to, 0);
  });
  calls.add(SYS_rename, [](Process& process, Path from, Path to) {
    rename_at(process, AT_FDCWD, from, AT_FDCWD, to, 0);
  });
  for (const long number : {SYS_sync, SYS_syncfs}) {
    calls.add(number, [](Process& process) { process.kernel.files.sync_all(); });
  }
  calls.add_constant(-ENOSYS, {SYS_openat2});
}

}  // namespace guests::kernel
