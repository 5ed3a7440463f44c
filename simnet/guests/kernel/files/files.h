// The open files that have a path: those of the host's disk and of the real machine, folders,
// devices.
#pragma once

#include "simnet/disk_handle.h"
#include "simnet/guests/kernel/files/open_file.h"
#include "simnet/guests/kernel/real_descriptor.h"

namespace guests::kernel {

// The disk is in memory, with the holes of its files.
inline constexpr std::size_t kLargestFile = 1 << 30;
// No process has a controlling terminal, so this device cannot be opened.
inline constexpr const char* kTerminalPath = "/dev/tty";

// Errors: the Failure for what a disk call has returned.
void succeed(simnet::DiskStatus status);

class RegularFile : public OpenFile {
 public:
  virtual long read_at(std::span<char> into, off_t offset) = 0;
  long write_at(std::span<const char> from, off_t offset) { return synced(store(from, offset)); }

  long read(Transfer& into) override;
  long write(Transfer& from) override;
  std::size_t available() override;
  long seek(off_t offset, int whence) override;
  long sync() override { return 0; }

 private:
  virtual long store(std::span<const char> /*from*/, off_t /*offset*/) { return -EBADF; }
  long synced(long result);  // if the file has O_DSYNC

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
  std::string description() override { return object_->name; }

  bool is_outdated = false;  // the guest has opened its copy on the disk to write

 private:
  const RealDescriptor descriptor_;
  const std::shared_ptr<MemoryObject> object_;
  const struct stat status_;
};

struct Mount;

class DiskFile final : public RegularFile, public std::enable_shared_from_this<DiskFile> {
 public:
  explicit DiskFile(Mount& mount) : mount_(mount) {}
  long read_at(std::span<char> into, off_t offset) override;
  struct stat status() override;
  long sync() override;
  Backing backing() override;
  void require_aligned(std::uint64_t number) const override;
  // The latest name of a shared file may be that on another host.
  std::string own_name();
  std::string description() override;
  std::shared_ptr<OpenFile> reopen(int access) override;
  simnet::Disk& disk() const;
  simnet::FileNotes& notes();  // which it makes up for a file that no guest has seen yet
  void truncate(off_t size);
  void allocate(off_t size);

  simnet::DiskHandle handle;

 private:
  long store(std::span<const char> from, off_t offset) override;
  simnet::DiskStatus store_mapped(std::size_t from, std::size_t bytes) const;
  void change(std::uint64_t from, std::uint64_t end,
              const std::function<simnet::DiskStatus()>& call);

  Mount& mount_;
  std::string own_name_;  // that own_name() has found last
};

class Folder final : public OpenFile {
 public:
  Folder(Mount& mount, std::string name, const struct stat& status)
      : path(std::move(name)), mount_(mount), status_(status) {}
  long read(Transfer&) override { return -EISDIR; }
  struct stat status() override { return status_; }
  long seek(off_t offset, int whence) override {
    return position = offset + (whence == SEEK_CUR ? position : 0);
  }
  long sync() override;
  std::string description() override { return path; }

  std::string path;
  bool is_removed = false;         // so another folder may have its path
  std::vector<std::string> names;  // as they were when it was read from the start
  off_t position = 0;

 private:
  Mount& mount_;
  const struct stat status_;
};

// What O_PATH gives for a link, a pipe or a socket, which it does not open.
class PathOnly final : public OpenFile {
 public:
  PathOnly(std::string path, const struct stat& status) : path_(std::move(path)), status_(status) {}
  long read(Transfer&) override { return -EBADF; }
  long write(Transfer&) override { return -EBADF; }
  struct stat status() override { return status_; }
  std::string description() override { return path_; }

 private:
  const std::string path_;
  const struct stat status_;
};

class Device final : public RegularFile {
 public:
  struct Behaviour {
    std::function<long(std::span<char>)> read;
    std::function<void(std::string_view)> write = [](std::string_view) {};
    bool is_console = false;
    bool is_terminal = false;
    bool is_sink = false;  // it stands for a file, so it can be truncated
  };

  Device(Behaviour how, std::string path, const struct stat& status)
      : behaviour(std::move(how)), path_(std::move(path)), status_(status) {}
  Events ready() override { return behaviour.read({}) == -EAGAIN ? POLLOUT : POLLIN | POLLOUT; }
  long read_at(std::span<char> into, off_t) override { return behaviour.read(into); }
  long seek(off_t, int) override { return behaviour.is_console ? -ESPIPE : 0; }
  bool can_be_watched() override { return behaviour.is_console; }
  Backing backing() override { return {}; }
  struct stat status() override { return status_; }
  std::string description() override { return path_; }

  const Behaviour behaviour;

 private:
  long store(std::span<const char> from, off_t) override;

  const std::string path_;
  const struct stat status_;
};

}  // namespace guests::kernel
