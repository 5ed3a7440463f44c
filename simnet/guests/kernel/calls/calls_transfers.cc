// System calls that read and write.
#include <sys/uio.h>

#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/calls/control_messages.h"
#include "simnet/guests/kernel/net/sockets.h"

namespace guests::kernel {
namespace {

Address address_in(const void* guests_pointer) { return reinterpret_cast<Address>(guests_pointer); }

// The buffers of a guest for a call on one descriptor, as one in the simulator.
class Buffer {
 public:
  Buffer(Process& process, int number, Address at, std::size_t size)
      : Buffer(process, number, {{reinterpret_cast<void*>(at), size}}) {}
  static Buffer of_vectors(Process& process, int number, Address at, std::size_t count) {
    require(count <= IOV_MAX, EINVAL);
    return {process, number,
            process.memory->read_array<iovec>(at, static_cast<std::uint32_t>(count))};
  }

  // For a write: what they have.
  std::span<char> content() {
    const std::span<char> all = allocate(PROT_READ | PROT_WRITE);
    std::span<char> left = all;
    for (const iovec& part : parts_) {
      memory_.read(address_in(part.iov_base), left.first(part.iov_len));
      left = left.subspan(part.iov_len);
    }
    return all;
  }
  // For a read. Then call spread() with its result, which it returns.
  std::span<char> room() { return allocate(PROT_WRITE); }
  long spread(long result) const {
    std::string_view left(bytes_.get(), static_cast<std::size_t>(std::max(result, 0L)));
    for (const iovec& part : parts_) {
      const std::string_view piece = left.substr(0, part.iov_len);
      memory_.write(address_in(part.iov_base), piece);
      left.remove_prefix(piece.size());
    }
    return result;
  }

 private:
  Buffer(Process& process, int number, std::vector<iovec> parts)
      : memory_(*process.memory), parts_(std::move(parts)) {
    const OpenFile& file = *process.descriptors.at(number).file;
    for (const iovec& part : parts_) {
      file.require_aligned(address_in(part.iov_base) | part.iov_len);
    }
  }
  std::span<char> allocate(int access) {
    constexpr std::size_t kMost_bytes = 0x7fff'f000;  // that Linux moves at once
    std::size_t size = 0;
    for (iovec& part : parts_) {
      require(memory_.allows(address_in(part.iov_base), part.iov_len, access), EFAULT);
      size += part.iov_len = std::min(part.iov_len, kMost_bytes - size);
    }
    bytes_ = std::make_unique_for_overwrite<char[]>(size);
    return {bytes_.get(), size};
  }

  Memory& memory_;
  std::vector<iovec> parts_;
  std::unique_ptr<char[]> bytes_;
};

// `whole`: a call that may wait goes on until all bytes are moved.
long move_bytes(Thread& thread, int number, Transfer& transfer, Events event, bool whole) {
  if ((transfer.flags & (MSG_OOB | MSG_ERRQUEUE | MSG_FASTOPEN)) != 0) {
    throw Refusal{"with MSG_OOB, MSG_ERRQUEUE or MSG_FASTOPEN"};
  }
  const std::shared_ptr<OpenFile> file = thread.process.descriptors.at(number).file;
  require((file->flags & O_ACCMODE) != (event == POLLIN ? O_WRONLY : O_RDONLY), EBADF);
  long done = 0;
  const auto attempt = [&]() -> long {
    if (done > 0 && (file->ready() & POLLERR) != 0 &&
        (event == POLLOUT || file->available() == 0)) {
      return 0;  // the next call gets the error
    }
    const bool peeks_all =
        (transfer.flags & (MSG_WAITALL | MSG_PEEK | MSG_DONTWAIT)) == (MSG_WAITALL | MSG_PEEK) &&
        (file->flags & O_NONBLOCK) == 0 && file->is_stream();
    if (peeks_all && file->available() < transfer.bytes.size() &&
        (file->ready() & POLLRDHUP) == 0) {
      return -EAGAIN;
    }
    return event == POLLIN ? file->read(transfer) : file->write(transfer);
  };
  do {
    const long moved =
        thread.retry_on(*file, event, (transfer.flags & MSG_DONTWAIT) == 0, std::ref(attempt));
    if (moved <= 0) {
      return done > 0 ? done : moved;
    }
    done += moved;
    transfer.bytes = transfer.bytes.subspan(static_cast<std::size_t>(moved));
  } while (whole && file->is_stream() && !transfer.bytes.empty());
  return done;
}

long receive(Thread& thread, int number, Transfer& into) {
  const long got = move_bytes(thread, number, into, POLLIN,
                              (into.flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL);
  if (got > 0 && into.resumes) {
    thread.stall_until(into.resumes);
  }
  return got + ((into.flags & MSG_TRUNC) != 0 ? static_cast<long>(into.cut_off) : 0);
}

long transmit(Thread& thread, int number, Transfer from) {
  const long sent = move_bytes(thread, number, from, POLLOUT, true);
  if (sent == -EPIPE && (from.flags & MSG_NOSIGNAL) == 0) {
    thread.process.signals.send(signal_from(&thread.process, SIGPIPE), &thread);
  }
  return sent;
}

long receive_message(Thread& thread, int number, msghdr& message, int flags) {
  socket_at(thread.process, number);
  auto buffer =
      Buffer::of_vectors(thread.process, number, address_in(message.msg_iov), message.msg_iovlen);
  Transfer into{buffer.room(), flags};
  const long got = buffer.spread(receive(thread, number, into));
  if (got >= 0) {
    copy_out(thread.process, into.address, address_in(message.msg_name), &message.msg_namelen);
    message.msg_flags = into.cut_off > 0 ? MSG_TRUNC : 0;
    accept_files(thread.process, into.files, message, flags);
  }
  return got;
}

long send_message(Thread& thread, int number, const msghdr& message, int flags) {
  const bool is_local = socket_at(thread.process, number)->family() == AF_UNIX;
  PassedFiles files = files_to_pass(thread.process, message);
  require(is_local || files.empty(), EINVAL);
  auto buffer =
      Buffer::of_vectors(thread.process, number, address_in(message.msg_iov), message.msg_iovlen);
  return transmit(thread, number,
                  {buffer.content(), flags,
                   copy_in(thread.process, address_in(message.msg_name), message.msg_namelen), 0,
                   std::move(files)});
}

template <auto one>
long each_message(Thread& thread, int number, Array<mmsghdr> messages, unsigned count, int flags) {
  Memory& memory = *thread.process.memory;
  long done = 0;
  for (mmsghdr& message :
       memory.read_array<mmsghdr>(messages.at, std::min<unsigned>(count, IOV_MAX))) {
    const long result = one(thread, number, message.msg_hdr, flags);
    if (result < 0) {
      return done > 0 ? done : result;
    }
    message.msg_len = static_cast<unsigned>(result);
    memory.write(std::exchange(messages.at, messages.at + sizeof message), bytes_of(message));
    flags |= (flags & MSG_WAITFORONE) != 0 ? MSG_DONTWAIT : 0;
    ++done;
  }
  return done;
}

std::shared_ptr<RegularFile> seekable(Process& process, int number) {
  require(!S_ISDIR(process.descriptors.at(number).file->status().st_mode), EISDIR);
  return process.descriptors.as<RegularFile>(number, ESPIPE);
}

long send_file(Thread& thread, int to, int from, off_t* offset, std::size_t count) {
  const auto file = thread.process.descriptors.as<RegularFile>(from, EINVAL);
  const off_t at = offset != nullptr ? *offset : file->seek(0, SEEK_CUR);
  std::string bytes(
      std::min(count, static_cast<std::size_t>(std::max(file->status().st_size - at, 0L))), '\0');
  const long got = file->read_at(bytes, at);
  const long sent = got <= 0 ? got : transmit(thread, to, {bytes});
  if (offset == nullptr) {
    file->seek(std::max(sent, 0L), SEEK_CUR);
  }
  tell(offset, at + std::max(sent, 0L));
  return sent;
}

long copy_range(Process& process, int from, off_t* from_at, int to, off_t* to_at, std::size_t count,
                unsigned flags) {
  constexpr std::size_t kMost_bytes = 1 << 20;
  const auto source = process.descriptors.as<RegularFile>(from, EINVAL);
  const auto target = process.descriptors.as<RegularFile>(to, EINVAL);
  require(flags == 0 && S_ISREG(source->status().st_mode) && S_ISREG(target->status().st_mode),
          EINVAL);
  require(((source->flags | target->flags) & O_PATH) == 0 && (target->flags & O_APPEND) == 0,
          EBADF);
  const auto position = [](RegularFile& file, const off_t* given) {
    return given != nullptr ? *given : file.seek(0, SEEK_CUR);
  };
  std::string bytes(std::min(count, kMost_bytes), '\0');
  const long got = source->read_at(bytes, position(*source, from_at));
  const long copied = got <= 0 ? got
                               : target->write_at({bytes.data(), static_cast<std::size_t>(got)},
                                                  position(*target, to_at));
  for (const auto& [file, given] : {std::pair(source, from_at), {target, to_at}}) {
    if (given != nullptr) {
      *given += std::max(copied, 0L);
    } else {
      file->seek(std::max(copied, 0L), SEEK_CUR);
    }
  }
  return copied;
}

void add_messages(Calls& calls) {
  calls.add(SYS_recvfrom, [](Thread& thread, int number, Address bytes, std::size_t size, int flags,
                             Address sender, socklen_t* length) {
    socket_at(thread.process, number);
    Buffer buffer(thread.process, number, bytes, size);
    Transfer into{buffer.room(), flags};
    const long got = buffer.spread(receive(thread, number, into));
    copy_out(thread.process, into.address, got >= 0 ? sender : 0, length);
    return got;
  });
  calls.add(SYS_sendto, [](Thread& thread, int number, Array<char> bytes, std::size_t size,
                           int flags, Array<char> to, socklen_t length) {
    socket_at(thread.process, number);
    return transmit(thread, number,
                    {Buffer(thread.process, number, bytes.at, size).content(), flags,
                     copy_in(thread.process, to.at, length)});
  });
  calls.add(SYS_recvmsg, receive_message);
  calls.add(SYS_sendmsg, send_message);
  calls.add(SYS_recvmmsg, &each_message<receive_message>);
  calls.add(SYS_sendmmsg, &each_message<send_message>);
}

}  // namespace

void add_transfers(Calls& calls) {
  add_messages(calls);
  calls.add(SYS_read, [](Thread& thread, int number, Address bytes, std::size_t size) {
    Buffer buffer(thread.process, number, bytes, size);
    Transfer into{buffer.room()};
    return buffer.spread(receive(thread, number, into));
  });
  calls.add(SYS_write, [](Thread& thread, int number, Array<char> bytes, std::size_t size) {
    return transmit(thread, number, {Buffer(thread.process, number, bytes.at, size).content()});
  });
  calls.add(SYS_readv, [](Thread& thread, int number, Array<iovec> parts, unsigned count) {
    auto buffer = Buffer::of_vectors(thread.process, number, parts.at, count);
    Transfer into{buffer.room()};
    return buffer.spread(receive(thread, number, into));
  });
  calls.add(SYS_writev, [](Thread& thread, int number, Gathered parts, unsigned count) {
    return transmit(thread, number,
                    {Buffer::of_vectors(thread.process, number, parts.at, count).content()});
  });
  calls.add(SYS_pread64,
            [](Process& process, int number, Address bytes, std::size_t size, off_t at) {
              Buffer buffer(process, number, bytes, size);
              return buffer.spread(seekable(process, number)->read_at(buffer.room(), at));
            });
  calls.add(SYS_pwrite64,
            [](Process& process, int number, Array<char> bytes, std::size_t size, off_t at) {
              return seekable(process, number)
                  ->write_at(Buffer(process, number, bytes.at, size).content(), at);
            });
  calls.add(SYS_preadv,
            [](Process& process, int number, Array<iovec> parts, unsigned count, off_t at) {
              auto buffer = Buffer::of_vectors(process, number, parts.at, count);
              return buffer.spread(seekable(process, number)->read_at(buffer.room(), at));
            });
  calls.add(SYS_pwritev,
            [](Process& process, int number, Gathered parts, unsigned count, off_t at) {
              return seekable(process, number)
                  ->write_at(Buffer::of_vectors(process, number, parts.at, count).content(), at);
            });
  calls.add(SYS_sendfile, send_file);
  calls.add(SYS_copy_file_range, copy_range);
  calls.add_constant(-EINVAL, {SYS_splice, SYS_tee});  // as for files that cannot
  calls.add_constant(-ENOSYS, {SYS_preadv2, SYS_pwritev2, SYS_io_setup, SYS_io_uring_setup});
}

}  // namespace guests::kernel
