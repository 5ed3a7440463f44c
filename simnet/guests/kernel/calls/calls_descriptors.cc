// System calls that make, copy, change and close descriptors.
#include <linux/close_range.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>

#include <cstring>

#include "simnet/disk.h"
#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/net/sockets.h"

namespace guests::kernel {
namespace {

// eventfd(2).
class EventCounter final : public OpenFile {
 public:
  EventCounter(std::uint64_t count, bool is_semaphore)
      : count_(count), is_semaphore_(is_semaphore) {}

  Events ready() override { return (count_ > 0 ? POLLIN : 0) | (count_ < kMost ? POLLOUT : 0); }
  long read(Transfer& into) override {
    require(into.bytes.size() >= sizeof count_, EINVAL);
    if (count_ == 0) {
      return -EAGAIN;
    }
    const std::uint64_t taken = is_semaphore_ ? 1 : count_;
    std::memcpy(into.bytes.data(), &taken, sizeof taken);
    count_ -= taken;
    announce(POLLOUT);
    return sizeof taken;
  }
  long write(Transfer& from) override {
    std::uint64_t more = 0;
    require(from.bytes.size() >= sizeof more, EINVAL);
    std::memcpy(&more, from.bytes.data(), sizeof more);
    require(more <= kMost, EINVAL);
    if (more > kMost - count_) {
      return -EAGAIN;
    }
    count_ += more;
    announce(POLLIN);
    return sizeof more;
  }

 private:
  static constexpr std::uint64_t kMost = UINT64_MAX - 1;
  std::uint64_t count_;
  const bool is_semaphore_;
};

int duplicate(Process& process, int from, int to, int flags) {
  require(from != to && (flags & ~O_CLOEXEC) == 0, EINVAL);
  require(to >= 0 && to < process.descriptors.limit, EBADF);
  return process.descriptors.add(process.descriptors.at(from).file, flags, to);
}

// Closing a file tells nobody, so who waits looks again each millisecond.
template <int OpenFile::* lock>
long lock_file(Thread& thread, int number, int operation) {
  Descriptors& descriptors = thread.process.descriptors;
  const std::shared_ptr<OpenFile> file = descriptors.at(number).file;
  const int wanted = operation & (LOCK_SH | LOCK_EX);
  const auto attempt = [&] {
    *file.*lock = 0;
    for (int i = 0; wanted != 0 && i < descriptors.end(); ++i) {
      OpenFile* const other = descriptors.has(i) ? descriptors.at(i).file.get() : file.get();
      if (other->*lock != 0 && ((other->*lock | wanted) & LOCK_EX) != 0 &&
          other->status().st_ino == file->status().st_ino) {
        return -EAGAIN;
      }
    }
    *file.*lock = wanted;
    return 0;
  };
  long result = attempt();
  while (result == -EAGAIN && (operation & LOCK_NB) == 0) {
    result = thread.retry(thread.process.machine.after(std::chrono::milliseconds(1)), -EAGAIN,
                          kRestart, attempt);
  }
  return result;
}

// A read lock needs a descriptor that can read, and a write lock one that can write.
struct flock wanted_lock(Process& process, const OpenFile& file, Address raw) {
  const auto wanted = process.memory->read<struct flock>(raw);
  require(wanted.l_type == F_RDLCK || wanted.l_type == F_WRLCK || wanted.l_type == F_UNLCK, EINVAL);
  require(wanted.l_whence >= SEEK_SET && wanted.l_whence <= SEEK_END, EINVAL);
  require(wanted.l_whence != SEEK_SET || wanted.l_start + std::min<off_t>(wanted.l_len, 0) >= 0,
          EINVAL);
  require(wanted.l_type == F_UNLCK ||
              (file.flags & O_ACCMODE) != (wanted.l_type == F_RDLCK ? O_WRONLY : O_RDONLY),
          EBADF);
  return wanted;
}

long lock_records(Thread& thread, int number, const struct flock& wanted, bool waits) {
  if (wanted.l_whence != SEEK_SET || wanted.l_start != 0 || wanted.l_len != 0) {
    throw Refusal{"with F_OFD_SETLK for a part of a file"};
  }
  const int kind = wanted.l_type == F_RDLCK   ? LOCK_SH
                   : wanted.l_type == F_WRLCK ? LOCK_EX
                                              : LOCK_UN;
  return lock_file<&OpenFile::record_lock>(thread, number, kind | (waits ? 0 : LOCK_NB));
}

// F_SETLK meets no other lock, because a host has one process.
long control_descriptor(Thread& thread, int number, int command, Address raw) {
  Process& process = thread.process;
  constexpr int kChangeable = O_NONBLOCK | O_APPEND | O_DIRECT;
  Descriptors::Entry& entry = process.descriptors.at(number);
  const auto value = static_cast<int>(raw);
  switch (command) {
    case F_DUPFD:
    case F_DUPFD_CLOEXEC:
      require(value >= 0 && value < process.descriptors.limit, EINVAL);
      return duplicate(process, number, process.descriptors.first_free(value),
                       command == F_DUPFD ? 0 : O_CLOEXEC);
    case F_GETFD:
      return entry.closes_on_exec ? FD_CLOEXEC : 0;
    case F_SETFD:
      entry.closes_on_exec = (value & FD_CLOEXEC) != 0;
      return 0;
    case F_GETFL:
      return entry.file->flags;
    case F_SETFL:
      entry.file->flags = (entry.file->flags & ~kChangeable) | (value & kChangeable);
      return 0;
    case F_GETLK:
      process.memory->write(raw, bytes_of<short>(F_UNLCK));
      return 0;
    case F_SETLK:
    case F_SETLKW:
      wanted_lock(process, *entry.file, raw);
      return 0;
    case F_OFD_SETLK:
    case F_OFD_SETLKW:
      return lock_records(thread, number, wanted_lock(process, *entry.file, raw),
                          command == F_OFD_SETLKW);
    case F_GETPIPE_SZ:
    case F_SETPIPE_SZ:
      return entry.file->resize_pipe(command == F_SETPIPE_SZ ? value : -1);
    default:
      throw Refusal{"with the command " + std::to_string(command)};
  }
}

// The standard output is a terminal, so that the C library writes each line at once.
void control_device(Process& process, int number, unsigned request, Address raw) {
  constexpr std::size_t kTermios_bytes = 36;
  Descriptors::Entry& entry = process.descriptors.at(number);
  if (request == FIONBIO) {
    entry.file->flags =
        (entry.file->flags & ~O_NONBLOCK) | (process.memory->read<int>(raw) != 0 ? O_NONBLOCK : 0);
  } else if (request == FIONREAD) {
    process.memory->write(raw, bytes_of(static_cast<int>(entry.file->available())));
  } else if (request == FIOCLEX || request == FIONCLEX) {
    entry.closes_on_exec = request == FIOCLEX;
  } else if (request == TCGETS) {
    require(process.descriptors.as<Device>(number, ENOTTY)->behaviour.is_terminal, ENOTTY);
    process.memory->write(raw, std::string(kTermios_bytes, '\0'));
  } else if (S_ISSOCK(entry.file->status().st_mode)) {
    throw Refusal{"with the request " + std::to_string(request)};
  } else {
    throw Failure{ENOTTY};
  }
}

void close_all(Process& process, unsigned first, unsigned last, unsigned flags) {
  for (int number = 0; number < process.descriptors.end(); ++number) {
    if (std::cmp_less_equal(first, number) && std::cmp_less_equal(number, last) &&
        process.descriptors.has(number)) {
      Descriptors::Entry& entry = process.descriptors.at(number);
      entry = {(flags & CLOSE_RANGE_CLOEXEC) != 0 ? entry.file : nullptr, true};
    }
  }
}

void allocate(Process& process, int number, int mode, off_t offset, off_t bytes) {
  require(mode == 0 || mode == FALLOC_FL_KEEP_SIZE, EOPNOTSUPP);
  require(offset >= 0 && bytes > 0, EINVAL);
  require((process.descriptors.at(number).file->flags & O_ACCMODE) != O_RDONLY, EBADF);
  const auto file = process.descriptors.as<DiskFile>(number, ENODEV);
  if (offset + bytes <= file->status().st_size) {
    return;
  }
  require(!process.machine.disk().is_full(), ENOSPC);
  if (mode == 0) {
    file->allocate(offset + bytes);
  }
}

}  // namespace

void add_descriptors(Calls& calls) {
  calls.add(SYS_close, [](Process& process, int number) { process.descriptors.at(number) = {}; });
  calls.add(SYS_close_range, close_all);
  calls.add(SYS_dup,
            [](Thread& thread, int from) { return control_descriptor(thread, from, F_DUPFD, 0); });
  calls.add(SYS_dup2, [](Process& process, int from, int to) {
    return from == to && process.descriptors.at(from).file ? to : duplicate(process, from, to, 0);
  });
  calls.add(SYS_dup3, duplicate);
  calls.add(SYS_fcntl, [](Thread& thread, int number, int command, Pointer<struct flock> raw) {
    return control_descriptor(thread, number, command, raw.at);
  });
  calls.add(SYS_ioctl, [](Process& process, int number, unsigned request, Pointer<int> raw) {
    control_device(process, number, request, raw.at);
  });
  calls.add(SYS_pipe,
            [](Process& process, Pair& ends) { ends = open_pair(process, kPipeType, 0); });
  calls.add(SYS_pipe2, [](Process& process, Pair& ends, int flags) {
    require((flags & ~(O_NONBLOCK | O_CLOEXEC | O_DIRECT)) == 0, EINVAL);
    ends = open_pair(process, kPipeType, flags);
  });
  calls.add(SYS_eventfd2, [](Process& process, unsigned count, int flags) {
    require((flags & ~(EFD_NONBLOCK | EFD_CLOEXEC | EFD_SEMAPHORE)) == 0, EINVAL);
    return process.descriptors.add(
        std::make_shared<EventCounter>(count, (flags & EFD_SEMAPHORE) != 0), flags);
  });
  calls.add(SYS_lseek, [](Process& process, int number, off_t offset, int whence) {
    return process.descriptors.at(number).file->seek(offset, whence);
  });
  for (const long call : {SYS_fsync, SYS_fdatasync}) {
    calls.add(call, [](Process& process, int number) {
      return process.descriptors.at(number).file->sync();
    });
  }
  calls.add(SYS_ftruncate, [](Process& process, int number, off_t size) {
    process.descriptors.as<DiskFile>(number, EINVAL)->truncate(size);
  });
  calls.add(SYS_fallocate, allocate);
  calls.add(SYS_flock, [](Thread& thread, int number, int operation) {
    const int kind = operation & ~LOCK_NB;
    require(kind == LOCK_SH || kind == LOCK_EX || kind == LOCK_UN, EINVAL);
    return lock_file<&OpenFile::lock>(thread, number, operation);
  });
  calls.add_constant(0, {SYS_fadvise64, SYS_readahead, SYS_sync_file_range});
}

}  // namespace guests::kernel
