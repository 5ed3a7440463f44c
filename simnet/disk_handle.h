// An open file of a simulated disk, and the file itself as the disk keeps it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>

#include "simnet/disk_damage.h"
#include "simnet/disk_types.h"
#include "simnet/file_image.h"
#include "simnet/file_lock.h"

namespace simnet {

class Disk;
class VfsShm;

// What a simulated kernel notes about a file. It is as durable as the file's name.
struct FileNotes {
  std::uint64_t number = 0;
  std::uint32_t mode = 0;
  Duration changed{};  // since 1970
  std::uint32_t user = 0;
  std::uint32_t group = 0;
  Duration status_changed{};  // anything about it, and no call sets it back
};

namespace detail {

struct StoredFile {
  StoredFile(std::string_view file, std::uint32_t sector_bytes) : name(file), image(sector_bytes) {}

  std::string name;
  FileImage image;
  DiskDamage damage;
  FileLock lock;
  FileNotes notes;
  bool was_linked = false;       // it may have several names
  std::uint64_t written_in = 0;  // the epoch of the last write
  std::uint64_t unsynced_since = 0;  // the first pass of write-back that found it so; 0: none
  std::weak_ptr<VfsShm> shm;  // lives as long as a handle uses it
  bool is_shared = false;     // other disks have it too (Disk::adopt)
  const Disk* opener = nullptr;  // the first through which a process has opened it
  bool has_several_openers = false;

  // Whether its unsynced data is in the page cache of another disk's host alone.
  bool belongs_to_other_than(const Disk& disk) const {
    return is_shared && !has_several_openers && opener != nullptr && opener != &disk;
  }
};

}  // namespace detail

// REQUIRES: the disk outlives it.
class DiskHandle {
 public:
  DiskHandle() = default;
  ~DiskHandle() { close(); }
  DiskHandle(DiskHandle&& other) noexcept;
  DiskHandle& operator=(DiskHandle&& other) noexcept;

  bool is_open() const { return file_ != nullptr; }
  bool stale() const;

  // `got`: bytes read, fewer than asked at the end of the file.
  DiskStatus read(std::uint64_t offset, std::span<std::byte> into, std::size_t& got);
  DiskStatus write(std::uint64_t offset, std::span<const std::byte> from);
  // `took`: bytes stored. A full disk may take the first of them, and still says no_space.
  DiskStatus write(std::uint64_t offset, std::span<const std::byte> from, std::size_t& took);
  DiskStatus truncate(std::uint64_t size);
  DiskStatus allocate(std::uint64_t size);  // extends the file like truncate(), but needs room
  DiskStatus sync();
  DiskStatus sync_content();  // the name of a new file may still be lost
  DiskStatus size(std::uint64_t& bytes);
  DiskStatus lock(LockLevel wanted);
  DiskStatus unlock(LockLevel wanted);
  DiskStatus reserved(bool& answer);
  void close();

  // REQUIRES: is_open().
  std::size_t sector_bytes() const { return file_->image.sector_bytes(); }
  const FileImage& image() const { return file_->image; }
  FileNotes& notes() const { return file_->notes; }
  const std::string& name() const { return file_->name; }  // the latest that it had
  std::size_t names() const;  // how many it has
  DiskHandle duplicate() const;
  bool is_shared() const { return file_->is_shared; }
  // Whether a process of another disk's host was the first to open it.
  bool is_from_other_disk() const { return file_->opener != nullptr && file_->opener != disk_; }
  // The memory that handles of the same file share until a crash; null if this handle is stale.
  std::shared_ptr<VfsShm> shared_memory();

 private:
  friend class Disk;
  DiskStatus begin() const;
  DiskStatus begin_io(std::string_view call) const;  // for calls that an I/O error may strike
  DiskStatus write_back(bool with_name);
  DiskStatus fail_sync();

  Disk* disk_ = nullptr;
  std::shared_ptr<detail::StoredFile> file_;
  std::uint64_t epoch_ = 0;
  FileLock::HandleId id_ = 0;
  LockLevel held_ = LockLevel::none;
};

}  // namespace simnet
