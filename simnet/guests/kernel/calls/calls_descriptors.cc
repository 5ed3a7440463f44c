// System calls that make, copy, change and close descriptors.
#include <linux/close_range.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>

#include <cstring>

#include "simnet/disk.h"
#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/net/interfaces.h"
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

Pair open_pipe(Process& process, int flags) {
  require((flags & ~(O_NONBLOCK | O_CLOEXEC | O_DIRECT)) == 0, EINVAL);
  process.descriptors.first_free(process.descriptors.first_free() + 1);  // both or none
  struct stat status = OpenFile::status_of(S_IFIFO | 0600, 0, process.owner());
  status.st_ino = ++process.kernel.inodes_made;
  const auto pipe = std::make_shared<Pipe>(status);
  return {process.descriptors.add(std::make_shared<PipeEnd>(pipe, O_RDONLY), flags),
          process.descriptors.add(std::make_shared<PipeEnd>(pipe, O_WRONLY), flags)};
}

// With O_ASYNC, `target` gets SIGIO at each change of the file.
void set_signal_target(Kernel& kernel, OpenFile& file, int target) {
  file.signal_target = target;
  file.signal_watch = std::make_unique<Watch>(file, [&kernel, &file](Events) {
    if ((file.flags & O_ASYNC) != 0 && file.signal_target != 0) {
      send_signal(kernel, nullptr, file.signal_target, signal_from(nullptr, SIGIO, SI_KERNEL));
    }
  });
}

long control_descriptor(Thread& thread, int number, int command, Address raw) {
  Process& process = thread.process;
  constexpr int kChangeable = O_NONBLOCK | O_APPEND | O_DIRECT | O_ASYNC;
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
    case F_SETLK:
    case F_SETLKW:
    case F_OFD_GETLK:
    case F_OFD_SETLK:
    case F_OFD_SETLKW:
      return lock_records(thread, number, command, raw);
    case F_GETOWN:
      return entry.file->signal_target;
    case F_SETOWN:
      set_signal_target(process.kernel, *entry.file, value);
      return 0;
    case F_GETPIPE_SZ:
    case F_SETPIPE_SZ:
      return process.descriptors.as<PipeEnd>(number, EBADF)
          ->resize(command == F_SETPIPE_SZ ? value : -1);
    case F_SETSIG:
    case F_SETOWN_EX:
      throw Refusal{"with F_SETSIG or F_SETOWN_EX"};
    case F_SETLEASE:
    case F_NOTIFY:
      throw Refusal{command == F_NOTIFY ? "with F_NOTIFY" : "with F_SETLEASE"};
    default:
      return -EINVAL;  // as for seals and hints where the file system has none
  }
}

long control_device(Process& process, int number, unsigned request, Address raw) {
  constexpr std::size_t kTermios_bytes = 36;
  Descriptors::Entry& entry = process.descriptors.at(number);
  if (request == FIONBIO || request == FIOASYNC) {
    const int flag = request == FIONBIO ? O_NONBLOCK : O_ASYNC;
    entry.file->flags =
        (entry.file->flags & ~flag) | (process.memory->read<int>(raw) != 0 ? flag : 0);
  } else if (request == FIONREAD) {
    process.memory->write(raw, bytes_of(static_cast<int>(entry.file->available())));
  } else if (request == FIOCLEX || request == FIONCLEX) {
    entry.closes_on_exec = request == FIOCLEX;
  } else if (request >= TCGETS && request <= TCSETSF) {
    const auto* const device = dynamic_cast<const Device*>(entry.file.get());
    if (device == nullptr || !device->behaviour.is_terminal) {
      return -ENOTTY;
    }
    process.memory->write(raw, std::string(request == TCGETS ? kTermios_bytes : 0, '\0'));
  } else if (S_ISSOCK(entry.file->status().st_mode) &&
             (request == TIOCOUTQ || _IOC_TYPE(request) == 0x89)) {
    ask_interfaces(process, request, raw);
  } else {
    return -ENOTTY;
  }
  return 0;
}

void close_all(Process& process, unsigned first, unsigned last, unsigned flags) {
  for (int number = 0; number < process.descriptors.end(); ++number) {
    if (std::cmp_less_equal(first, number) && std::cmp_less_equal(number, last) &&
        process.descriptors.has(number)) {
      if ((flags & CLOSE_RANGE_CLOEXEC) != 0) {
        process.descriptors.at(number).closes_on_exec = true;
      } else {
        process.descriptors.close(number);
      }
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
  calls.add(SYS_close, [](Process& process, int number) { process.descriptors.close(number); });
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
    return control_device(process, number, request, raw.at);
  });
  calls.add(SYS_pipe, [](Process& process, Pair& ends) { ends = open_pipe(process, 0); });
  calls.add(SYS_pipe2,
            [](Process& process, Pair& ends, int flags) { ends = open_pipe(process, flags); });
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
      const std::shared_ptr<OpenFile> file = process.descriptors.at(number).file;  // it waits
      return file->sync();
    });
  }
  calls.add(SYS_ftruncate, [](Process& process, int number, off_t size) {
    const auto* const device = dynamic_cast<Device*>(process.descriptors.at(number).file.get());
    if (device == nullptr || !device->behaviour.is_sink) {
      process.descriptors.as<DiskFile>(number, EINVAL)->truncate(size);
    }
  });
  calls.add(SYS_fallocate, allocate);
  calls.add_constant(0, {SYS_fadvise64, SYS_readahead, SYS_sync_file_range});
}

}  // namespace guests::kernel
