#include "simnet/guests/kernel/files/files.h"

#include <unistd.h>

#include <algorithm>
#include <utility>

#include "simnet/disk.h"
#include "simnet/guests/kernel/files/shared_mappings.h"
#include "simnet/guests/modules/file.h"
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
  const long done = write_at(from.bytes, position_);
  position_ = (flags & O_APPEND) != 0 ? status().st_size : position_ + std::max(done, 0L);
  return done;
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
  store_mapped(static_cast<std::size_t>(offset), into.size());
  std::size_t got = 0;
  succeed(handle.read(static_cast<std::uint64_t>(offset), std::as_writable_bytes(into), got));
  return static_cast<long>(got);
}

Backing DiskFile::backing() {
  const std::shared_ptr<MappedFile> mapped = shared_.add(shared_from_this());
  return {mapped, mapped->descriptor.number()};
}

void DiskFile::store_mapped(std::size_t from, std::size_t bytes) const {
  if (const auto mapped = shared_.find(*this)) {
    succeed(mapped->store(from, bytes));
  }
}

void DiskFile::change(std::uint64_t from, std::uint64_t end,
                      const std::function<simnet::DiskStatus()>& call) {
  if (end > kLargestFile) {
    throw Refusal{"for a file of more than 1 GiB"};
  }
  store_mapped(from, end - from);
  const simnet::DiskStatus status = call();
  if (const auto mapped = shared_.find(*this)) {
    mapped->load(from, end - from);
  }
  succeed(status);
  handle.notes().changed = machine_.read(CLOCK_REALTIME);
}

long DiskFile::write_at(std::span<const char> from, off_t offset) {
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
  if ((flags & O_DSYNC) != 0) {
    sync();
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

struct stat DiskFile::status() {
  simnet::FileNotes& notes = handle.notes();
  if (notes.number == 0) {
    const mode_t usual = handle.name().ends_with('/') ? S_IFDIR | 0755 : S_IFREG | 0644;
    notes = {machine_.random("guest.inode") >> 16 | 1, usual, machine_.read(CLOCK_REALTIME)};
  }
  struct stat status = status_of(notes.mode, handle.image().size());
  status.st_dev = 1;
  status.st_ino = notes.number;
  status.st_nlink = machine_.disk().image(handle.name()) == &handle.image() ? 1 : 0;
  status.st_atim = status.st_mtim = status.st_ctim = timespec_of(notes.changed);
  return status;
}

long DiskFile::sync() {
  store_mapped(0, kLargestFile);
  succeed(sync_keeps_name_ ? handle.sync() : handle.sync_content());
  return 0;
}

long Folder::sync() { return error_of(machine_.disk().sync_names()); }

long Device::write_at(std::span<const char> from, off_t) {
  behaviour.write({from.data(), from.size()});
  return std::ssize(from);
}

}  // namespace guests::kernel
