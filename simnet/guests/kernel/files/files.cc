#include "simnet/guests/kernel/files/files.h"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include "simnet/disk.h"
#include "simnet/guests/disk_errors.h"
#include "simnet/guests/kernel/files/mount.h"
#include "simnet/guests/times.h"

namespace guests::kernel {

void succeed(simnet::DiskStatus status) {
  require(status == simnet::DiskStatus::ok, -error_of(status));
}

long RegularFile::read(Transfer& into) {
  const long done = read_at(into.bytes, position_);
  position_ += std::max(done, 0L);
  return done;
}

long RegularFile::write(Transfer& from) {
  const long done = store(from.bytes, position_);
  position_ = (flags & O_APPEND) != 0 ? status().st_size : position_ + std::max(done, 0L);
  return synced(done);
}

long RegularFile::synced(long result) {
  if (result >= 0 && (flags & O_DSYNC) != 0) {
    sync();
  }
  return result;
}

std::size_t RegularFile::available() {
  return static_cast<std::size_t>(std::max(status().st_size - position_, 0L));
}

long RegularFile::seek(off_t offset, int whence) {
  const off_t size = status().st_size;
  require(whence >= SEEK_SET && whence <= SEEK_HOLE, EINVAL);
  require(whence < SEEK_DATA || offset < size, ENXIO);
  const off_t to = whence == SEEK_HOLE ? size
                                       : offset + (whence == SEEK_CUR   ? position_
                                                   : whence == SEEK_END ? size
                                                                        : 0);
  require(to >= 0, EINVAL);
  return position_ = to;
}

long RealFile::read_at(std::span<char> into, off_t offset) {
  if (is_outdated) {
    throw Refusal{"for a real file that it has opened again to write"};
  }
  const long done = ::pread(descriptor_.number(), into.data(), into.size(), offset);
  return done < 0 ? -errno : done;
}

long DiskFile::read_at(std::span<char> into, off_t offset) {
  require((flags & O_ACCMODE) != O_WRONLY, EBADF);
  require(offset >= 0, EINVAL);
  if (std::cmp_less(offset, handle.image().size())) {  // the last read may end anywhere
    require_aligned(static_cast<std::uint64_t>(offset) | into.size());
  }
  succeed(store_mapped(static_cast<std::size_t>(offset), into.size()));
  std::size_t got = 0;
  succeed(handle.read(static_cast<std::uint64_t>(offset), std::as_writable_bytes(into), got));
  return static_cast<long>(got);
}

Backing DiskFile::backing() {
  const std::shared_ptr<MappedFile> mapped =
      mount_.mappings.add(shared_from_this(), mount_.machine.host().world());
  return {mapped, mapped->descriptor.number()};
}

simnet::DiskStatus DiskFile::store_mapped(std::size_t from, std::size_t bytes) const {
  const std::shared_ptr<MappedFile> mapped = mount_.mappings.find(&handle.image());
  return mapped ? mapped->store(from, bytes) : simnet::DiskStatus::ok;
}

void DiskFile::change(std::uint64_t from, std::uint64_t end,
                      const std::function<simnet::DiskStatus()>& call) {
  if (end > kLargestFile) {
    throw Refusal{"for a file of more than 1 GiB"};
  }
  succeed(store_mapped(from, end - from));
  const simnet::DiskStatus status = call();
  if (const auto mapped = mount_.mappings.find(&handle.image())) {
    mapped->load(from, end - from);
  }
  succeed(status);
  notes().changed = notes().status_changed = mount_.machine.read(CLOCK_REALTIME);
  if (!disk().observed()) {
    mount_.inotifies.tell(own_name(), IN_MODIFY);
  }
}

long DiskFile::store(std::span<const char> from, off_t offset) {
  require((flags & O_ACCMODE) != O_RDONLY, EBADF);
  require(offset >= 0, EINVAL);
  const std::uint64_t at =
      (flags & O_APPEND) != 0 ? handle.image().size() : static_cast<std::uint64_t>(offset);
  require_aligned(at | from.size());
  std::size_t took = 0;
  if (!from.empty()) {
    change(at, at + from.size(), [&] {
      const simnet::DiskStatus status = handle.write(at, std::as_bytes(from), took);
      return took > 0 ? simnet::DiskStatus::ok : status;  // the next call gets the error
    });
  }
  return static_cast<long>(took);
}

void DiskFile::truncate(off_t size) {
  require(size >= 0 && (flags & O_ACCMODE) != O_RDONLY, EINVAL);
  const auto end = static_cast<std::uint64_t>(size);
  change(end, end, [&] { return handle.truncate(end); });
}

void DiskFile::allocate(off_t size) {
  const auto end = static_cast<std::uint64_t>(size);
  change(end, end, [&] { return handle.allocate(end); });
}

void DiskFile::require_aligned(std::uint64_t number) const {
  require((flags & O_DIRECT) == 0 || number % handle.sector_bytes() == 0, EINVAL);
}

simnet::Disk& DiskFile::disk() const { return mount_.disk; }

simnet::FileNotes& DiskFile::notes() {
  if (handle.notes().number == 0) {
    const mode_t usual = handle.name().ends_with('/') ? S_IFDIR | 0755 : S_IFREG | 0644;
    handle.notes() = {mount_.machine.random("guest.inode") >> 16 | 1, usual,
                      mount_.machine.read(CLOCK_REALTIME), mount_.owner.user, mount_.owner.group};
    handle.notes().status_changed = handle.notes().changed;
  }
  return handle.notes();
}

struct stat DiskFile::status() {
  const simnet::FileNotes& noted = notes();
  struct stat status = status_of(noted.mode, handle.image().size(), {noted.user, noted.group});
  status.st_dev = mount_.device;
  status.st_ino = noted.number;
  status.st_nlink = handle.names();
  status.st_atim = status.st_mtim = timespec_of(noted.changed);
  status.st_ctim = timespec_of(noted.status_changed);
  return status;
}

std::string DiskFile::own_name() {
  const auto names_it = [this](const std::string& name) {
    return disk().image(name) == &handle.image();
  };
  if (!handle.is_shared() || names_it(handle.name())) {
    return handle.name();
  }
  if (!names_it(own_name_)) {
    const std::vector<std::string> names = disk().files();
    const auto found = std::ranges::find_if(names, names_it);
    own_name_ = found == names.end() ? handle.name() : *found;
  }
  return own_name_;
}

std::string DiskFile::description() {
  return handle.names() > 0 ? own_name() : "deleted:[" + std::to_string(notes().number) + "]";
}

std::shared_ptr<OpenFile> DiskFile::reopen(int /*access*/) {
  const auto other = std::make_shared<DiskFile>(mount_);
  other->handle = handle.duplicate();
  return other;
}

long DiskFile::sync() {
  mount_.sync([this] {
    const simnet::DiskStatus status = store_mapped(0, kLargestFile);
    return status != simnet::DiskStatus::ok ? status
           : mount_.sync_keeps_name         ? handle.sync()
                                            : handle.sync_content();
  });
  return 0;
}

long Folder::sync() {
  mount_.sync([this] { return mount_.disk.sync_names(); });
  return 0;
}

long Device::store(std::span<const char> from, off_t) {
  behaviour.write({from.data(), from.size()});
  return std::ssize(from);
}

}  // namespace guests::kernel
