#include "simnet/guests/modules/paths.h"

#include <fcntl.h>

#include <array>
#include <cerrno>
#include <filesystem>

#include "simnet/digest.h"
#include "simnet/guests/modules/calls.h"
#include "simnet/guests/disk_names.h"
#include "simnet/guests/modules/file.h"
#include "simnet/guests/modules/real.h"

namespace guests {
namespace {

bool real_file(const std::string& path) {
  struct stat there {};
  return REAL(stat)(path.c_str(), &there) == 0 && S_ISREG(there.st_mode);
}

// The real file of this name, if there is one, does not show any more.
int hide_real(simnet::Disk& disk, const std::string& path) {
  simnet::DiskHandle mark;
  return real_file(path) ? error_of(disk.open(path + kRemoved, {.create = true}, mark)) : 0;
}

// Copies a file of the real machine to the disk, where it counts as having been there always: the
// copy takes no time, and no fault strikes it.
int copy_to_disk(Process& process, const std::string& path) {
  const Thread::Outside outside;
  const Observed observed(process.host().disk());
  const int real = REAL(open)(path.c_str(), O_RDONLY | O_CLOEXEC);
  simnet::DiskHandle copy;
  auto status = process.host().disk().open(path, {.create = true}, copy);
  std::array<std::byte, 1 << 16> part{};
  std::uint64_t done = 0;
  for (ssize_t got = 0; status == simnet::DiskStatus::ok &&
                        (got = REAL(read)(real, part.data(), part.size())) > 0;) {
    status = copy.write(done, std::span(part).first(static_cast<std::size_t>(got)));
    done += static_cast<std::uint64_t>(got);
  }
  REAL(close)(real);
  return error_of(status == simnet::DiskStatus::ok ? copy.sync() : status);
}

bool is_folder(Place place) { return place == Place::directory || place == Place::real_folder; }

}  // namespace

std::string absolute(const Process& process, int at, const char* path) {
  std::string base = process.folder();
  if (const auto directory = std::dynamic_pointer_cast<Directory>(process.find(at))) {
    base = directory->path();
  }
  const auto whole = (std::filesystem::path(base) / path).lexically_normal().string();
  return whole.size() > 1 && whole.back() == '/' ? whole.substr(0, whole.size() - 1) : whole;
}

Place place_of(Process& process, const std::string& path) {
  const Thread::Outside outside;
  const simnet::Disk& disk = process.host().disk();
  if (disk.image(path) != nullptr) {
    return Place::file;
  }
  if (disk.image(folder_name(path)) != nullptr) {
    return Place::directory;
  }
  struct stat real {};
  if (disk.image(path + kRemoved) != nullptr || REAL(stat)(path.c_str(), &real) != 0) {
    return Place::nothing;
  }
  return S_ISDIR(real.st_mode)   ? Place::real_folder
         : S_ISREG(real.st_mode) ? Place::real
                                 : Place::nothing;  // a device: what it says is not in the seed
}

int open_simulated(Process& process, const std::string& path, int flags) {
  if (path == "/dev/null" || path == "/dev/urandom" || path == "/dev/random") {
    return process.add(std::make_shared<Device>(path != "/dev/null"));
  }
  const Place place = place_of(process, path);
  if (is_folder(place)) {
    return (flags & O_ACCMODE) == O_RDONLY ? process.add(std::make_shared<Directory>(path))
                                           : -EISDIR;
  }
  if ((flags & O_DIRECTORY) != 0) {
    return place == Place::nothing ? -ENOENT : -ENOTDIR;
  }
  if (place == Place::real && (flags & O_TRUNC) == 0) {
    if (const int error = copy_to_disk(process, path); error != 0) {
      return error;
    }
  }
  if (place == Place::nothing && !is_folder(place_of(process, parent_of(path)))) {
    return -ENOENT;
  }
  simnet::DiskHandle handle;
  {
    const Thread::Outside outside;
    const auto status =
        process.host().disk().open(path,
                                   {.create = (flags & O_CREAT) != 0 || place == Place::real,
                                    .exclusive = (flags & O_EXCL) != 0},
                                   handle);
    if (status != simnet::DiskStatus::ok) {
      return error_of(status);
    }
    if ((flags & O_TRUNC) != 0 && place == Place::file) {
      if (const auto cut = handle.truncate(0); cut != simnet::DiskStatus::ok) {
        return error_of(cut);
      }
    }
  }
  return process.add(std::make_shared<File>(path, std::move(handle), flags));
}

void describe(Process& process, const std::string& path, Place place, off_t size,
              struct stat& into) {
  into = {};
  into.st_dev = process.serial();  // so that no two guests have a file in common
  into.st_ino = simnet::hash_bytes(path);
  into.st_mode = place == Place::directory ? S_IFDIR | 0755 : S_IFREG | 0644;
  into.st_nlink = 1;
  into.st_size = size;
  into.st_blksize = 4096;
  into.st_blocks = (size + 511) / 512;
}

std::vector<std::string> names_in(Process& process, const std::string& path) {
  const Thread::Outside outside;
  const std::string begin = folder_name(path);
  std::vector<std::string> names;
  for (const std::string& file : process.host().disk().files()) {
    const std::string name = file.starts_with(begin) ? file.substr(begin.size()) : std::string();
    if (!name.empty() && name.find('/') >= name.size() - 1 && !name.ends_with(kRemoved)) {
      names.push_back(name);
    }
  }
  return names;
}

int make_directory(Process& process, const std::string& path) {
  if (place_of(process, path) != Place::nothing) {
    return -EEXIST;
  }
  if (!is_folder(place_of(process, parent_of(path)))) {
    return -ENOENT;
  }
  const Thread::Outside outside;
  simnet::DiskHandle made;
  return error_of(process.host().disk().open(folder_name(path), {.create = true}, made));
}

int remove_directory(Process& process, const std::string& path) {
  const Place place = place_of(process, path);
  if (place != Place::directory) {
    return place == Place::nothing ? -ENOENT : place == Place::real_folder ? -EROFS : -ENOTDIR;
  }
  if (!names_in(process, path).empty()) {
    return -ENOTEMPTY;
  }
  const Thread::Outside outside;
  return error_of(process.host().disk().remove(folder_name(path), false));
}

int remove_file(Process& process, const std::string& path) {
  const Place place = place_of(process, path);
  if (place == Place::nothing || is_folder(place)) {
    return place == Place::nothing ? -ENOENT : -EISDIR;
  }
  const Thread::Outside outside;
  simnet::Disk& disk = process.host().disk();
  if (const int error = hide_real(disk, path); error != 0) {
    return error;
  }
  return place == Place::real ? 0 : error_of(disk.remove(path, false));
}

int rename_file(Process& process, const std::string& from, const std::string& to) {
  const Place place = place_of(process, from);
  if (is_folder(place)) {
    refuse(process, "rename() of a directory");
  }
  if (place == Place::nothing || !is_folder(place_of(process, parent_of(to)))) {
    return -ENOENT;
  }
  if (is_folder(place_of(process, to))) {
    return -EISDIR;
  }
  if (place == Place::real) {
    if (const int error = copy_to_disk(process, from); error != 0) {
      return error;
    }
  }
  const Thread::Outside outside;
  simnet::Disk& disk = process.host().disk();
  const int hidden = hide_real(disk, from);
  return hidden != 0 ? hidden : error_of(disk.rename(from, to));
}

}  // namespace guests
