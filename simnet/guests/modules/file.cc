#include "simnet/guests/modules/file.h"

#include <unistd.h>

#include <cerrno>
#include <numeric>

#include "simnet/guests/modules/calls.h"

namespace guests {
namespace {

std::size_t bytes_in(std::span<const iovec> memory) {
  return std::accumulate(memory.begin(), memory.end(), std::size_t{0},
                         [](std::size_t sum, const iovec& part) { return sum + part.iov_len; });
}

std::span<std::byte> bytes_of(const iovec& part) {
  return {static_cast<std::byte*>(part.iov_base), part.iov_len};
}

}  // namespace

ssize_t File::read_at(std::span<const iovec> into, off_t offset) {
  if ((flags_ & O_ACCMODE) == O_WRONLY) {
    return -EBADF;
  }
  const Thread::Outside outside;
  ssize_t done = 0;
  for (const iovec& part : into) {
    std::size_t got = 0;
    const auto status =
        handle_.read(static_cast<std::uint64_t>(offset + done), bytes_of(part), got);
    if (status != simnet::DiskStatus::ok) {
      return done > 0 ? done : error_of(status);
    }
    done += static_cast<ssize_t>(got);
    if (got < part.iov_len) {
      break;
    }
  }
  return done;
}

ssize_t File::write_at(std::span<const iovec> from, off_t offset) {
  if ((flags_ & O_ACCMODE) == O_RDONLY) {
    return -EBADF;
  }
  const Thread::Outside outside;
  ssize_t done = 0;
  for (const iovec& part : from) {
    std::size_t took = 0;
    const auto status =
        handle_.write(static_cast<std::uint64_t>(offset + done), bytes_of(part), took);
    done += static_cast<ssize_t>(took);
    if (status != simnet::DiskStatus::ok) {
      return done > 0 ? done : error_of(status);
    }
  }
  return done;
}

ssize_t File::read(std::span<const iovec> into, int) {
  const ssize_t done = read_at(into, position_);
  position_ += std::max<ssize_t>(done, 0);
  return done;
}

ssize_t File::write(std::span<const iovec> from, int) {
  if (bytes_in(from) > 0 && (flags_ & O_APPEND) != 0) {
    position_ = std::max<off_t>(size(), 0);
  }
  const ssize_t done = write_at(from, position_);
  position_ += std::max<ssize_t>(done, 0);
  return done;
}

off_t File::seek(off_t offset, int whence) {
  const off_t from = whence == SEEK_SET ? 0 : whence == SEEK_CUR ? position_ : size();
  if ((whence != SEEK_SET && whence != SEEK_CUR && whence != SEEK_END) || from + offset < 0) {
    return -EINVAL;
  }
  position_ = from + offset;
  return position_;
}

off_t File::size() {
  const Thread::Outside outside;
  std::uint64_t bytes = 0;
  const auto status = handle_.size(bytes);
  return status == simnet::DiskStatus::ok ? static_cast<off_t>(bytes) : error_of(status);
}

int File::truncate(off_t size) {
  const Thread::Outside outside;
  return size < 0 || (flags_ & O_ACCMODE) == O_RDONLY
             ? -EINVAL
             : error_of(handle_.truncate(static_cast<std::uint64_t>(size)));
}

int File::sync() {
  const Thread::Outside outside;
  return error_of(handle_.sync());
}

ssize_t Console::read(std::span<const iovec> into, int) {
  std::string& input = process_.program().input;
  if (input.empty() && !process_.program().input_ends) {
    Thread::current()->wait_for_ever();
  }
  const std::size_t bytes = std::min(input.size(), into.front().iov_len);
  std::copy_n(input.data(), bytes, static_cast<char*>(into.front().iov_base));
  input.erase(0, bytes);
  return static_cast<ssize_t>(bytes);
}

ssize_t Console::write(std::span<const iovec> from, int) {
  for (const iovec& part : from) {
    print(process_, {static_cast<const char*>(part.iov_base), part.iov_len});
  }
  return static_cast<ssize_t>(bytes_in(from));
}

ssize_t Device::read(std::span<const iovec> into, int) {
  if (!random_) {
    return 0;
  }
  for (const iovec& part : into) {
    Process::current()->fill_random(part.iov_base, part.iov_len);
  }
  return static_cast<ssize_t>(bytes_in(into));
}

ssize_t Device::write(std::span<const iovec> from, int) {
  return static_cast<ssize_t>(bytes_in(from));
}

}  // namespace guests
