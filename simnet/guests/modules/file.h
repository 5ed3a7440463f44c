// An open file of a guest, on the simulated disk of its host; and the special files that programs
// expect.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>

#include <string>

#include "simnet/disk_handle.h"
#include "simnet/guests/disk_errors.h"
#include "simnet/guests/modules/descriptor.h"

namespace guests {

class Process;

class File final : public Descriptor {
 public:
  // `flags`: those of open(2).
  File(std::string path, simnet::DiskHandle handle, int flags)
      : path_(std::move(path)), handle_(std::move(handle)), flags_(flags) {}

  const std::string& path() const { return path_; }
  int flags() const override { return flags_; }
  short ready() override { return POLLIN | POLLOUT; }
  ssize_t read(std::span<const iovec> into, int flags) override;
  ssize_t write(std::span<const iovec> from, int flags) override;

  // All return -errno when they fail.
  ssize_t read_at(std::span<const iovec> into, off_t offset);
  ssize_t write_at(std::span<const iovec> from, off_t offset);
  off_t seek(off_t offset, int whence);
  off_t size();
  int truncate(off_t size);
  int sync();

 private:
  const std::string path_;
  simnet::DiskHandle handle_;
  const int flags_;
  off_t position_ = 0;
};

// A directory, which can be synced.
class Directory final : public Descriptor {
 public:
  explicit Directory(std::string path) : path_(std::move(path)) {}
  const std::string& path() const { return path_; }
  short ready() override { return POLLIN; }

 private:
  const std::string path_;
};

// Standard input, output and error (0 to 2).
class Console final : public Descriptor {
 public:
  explicit Console(Process& process) : process_(process) {}
  short ready() override { return POLLIN | POLLOUT; }
  ssize_t read(std::span<const iovec> into, int flags) override;
  ssize_t write(std::span<const iovec> from, int flags) override;

 private:
  Process& process_;
};

// /dev/null, and /dev/urandom with numbers from the seed.
class Device final : public Descriptor {
 public:
  explicit Device(bool random) : random_(random) {}
  short ready() override { return POLLIN | POLLOUT; }
  ssize_t read(std::span<const iovec> into, int flags) override;
  ssize_t write(std::span<const iovec> from, int flags) override;

 private:
  const bool random_;
};

}  // namespace guests
