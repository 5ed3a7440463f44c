// The open files that have a path: those of the host's disk and of the real machine, folders,
// devices.
#pragma once

#include "simnet/disk_handle.h"
#include "simnet/guests/kernel/files/open_file.h"
#include "simnet/guests/kernel/real_descriptor.h"

namespace guests::kernel {

// The disk is in memory, with the holes of its files.
inline constexpr std::size_t kLargestFile = 1 << 30;

// Errors: the Failure for what a disk call has returned.
void succeed(simnet::DiskStatus status);

class RegularFile : public OpenFile {
 public:
  virtual long read_at(std::span<char> into, off_t offset) = 0;
  virtual long write_at(std::span<const char> /*from*/, off_t /*offset*/) { return -EBADF; }

  long read(Transfer& into) override;
  long write(Transfer& from) override;
  std::size_t available() override;
  long seek(off_t offset, int whence) override;
  long sync() override { return 0; }

 private:
  off_t position_ = 0;
};

class RealFile final : public RegularFile {
 public:
  // `object`: its name for the guest, and its real path.
  RealFile(RealDescriptor real, std::shared_ptr<MemoryObject> object, const struct stat& status)
      : descriptor_(std::move(real)), object_(std::move(object)), status_(status) {}
  long read_at(std::span<char> into, off_t offset) override;
  struct stat status() override { return status_; }
  Backing backing() override { return {object_, descriptor_.number()}; }
  const std::string& path() const { return object_->name; }

  bool is_outdated = false;  // the guest has opened its copy on the disk to write

 private:
  const RealDescriptor descriptor_;
  const std::shared_ptr<MemoryObject> object_;
  const struct stat status_;
};

class SharedMappings;

class DiskFile final : public RegularFile, public std::enable_shared_from_this<DiskFile> {
 public:
  DiskFile(Machine machine, SharedMappings& shared, bool sync_keeps_name)
      : machine_(machine), shared_(shared), sync_keeps_name_(sync_keeps_name) {}
  long read_at(std::span<char> into, off_t offset) override;
  long write_at(std::span<const char> from, off_t offset) override;
  struct stat status() override;
  long sync() override;
  Backing backing() override;
  void require_aligned(std::uint64_t number) const override;
  simnet::Disk& disk() const { return machine_.disk(); }
  void truncate(off_t size);
  void allocate(off_t size);

  simnet::DiskHandle handle;

 private:
  void store_mapped(std::size_t from, std::size_t bytes) const;
  void change(std::uint64_t from, std::uint64_t end,
              const std::function<simnet::DiskStatus()>& call);

  const Machine machine_;
  SharedMappings& shared_;
  const bool sync_keeps_name_;
};

class Folder final : public OpenFile {
 public:
  Folder(Machine machine, std::string name, const struct stat& status)
      : path(std::move(name)), machine_(machine), status_(status) {}
  long read(Transfer&) override { return -EISDIR; }
  struct stat status() override { return status_; }
  long seek(off_t offset, int whence) override {
    return position = offset + (whence == SEEK_CUR ? position : 0);
  }
  long sync() override;

  const std::string path;
  std::vector<std::string> names;  // as they were when it was read from the start
  off_t position = 0;

 private:
  const Machine machine_;
  const struct stat status_;
};

class Device final : public RegularFile {
 public:
  struct Behaviour {
    std::function<long(std::span<char>)> read;
    std::function<void(std::string_view)> write = [](std::string_view) {};
    bool is_console = false;
    bool is_terminal = false;
  };

  explicit Device(Behaviour how) : behaviour(std::move(how)) {}
  Events ready() override { return behaviour.read({}) == -EAGAIN ? POLLOUT : POLLIN | POLLOUT; }
  long read_at(std::span<char> into, off_t) override { return behaviour.read(into); }
  long write_at(std::span<const char> from, off_t) override;
  long seek(off_t, int) override { return behaviour.is_console ? -ESPIPE : 0; }
  bool can_be_watched() override { return behaviour.is_console; }
  Backing backing() override { return {}; }
  struct stat status() override { return status_of(S_IFCHR | 0666); }

  const Behaviour behaviour;
};

}  // namespace guests::kernel
