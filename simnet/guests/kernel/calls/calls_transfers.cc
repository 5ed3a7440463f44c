// System calls that read and write.
#include <sys/uio.h>

#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/net/sockets.h"

namespace guests::kernel {
namespace {

// A guest's buffer for a call on the descriptor `number`.
std::span<char> buffer_for(Process& process, int number, char* bytes, std::size_t size,
                           bool writing = true) {
  process.descriptors.at(number).file->require_aligned(reinterpret_cast<std::uintptr_t>(bytes) |
                                                       size);
  return process.memory.checked(bytes, size, writing);
}

// Several of them as one.
class Buffer {
 public:
  Buffer(Process& process, int number, const iovec* parts, std::size_t count, bool writing = true) {
    require(count <= IOV_MAX, EINVAL);
    parts_ = process.memory.checked(parts, count);
    for (const iovec& part : parts_) {
      bytes = buffer_for(process, number, static_cast<char*>(part.iov_base), part.iov_len, writing);
      if (count > 1) {
        bytes = joined_.append(bytes.data(), bytes.size());
      }
    }
  }
  // Call this with the result of a read, which it returns.
  long spread(long result) const {
    std::string_view left =
        std::string_view(joined_).substr(0, static_cast<std::size_t>(std::max(result, 0L)));
    for (const iovec& part : parts_) {
      left.remove_prefix(left.copy(static_cast<char*>(part.iov_base), part.iov_len));
    }
    return result;
  }

  std::span<char> bytes;

 private:
  std::span<const iovec> parts_;
  std::string joined_;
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
  return got + ((into.flags & MSG_TRUNC) != 0 ? static_cast<long>(into.cut_off) : 0);
}

long transmit(Thread& thread, int number, Transfer from) {
  const long sent = move_bytes(thread, number, from, POLLOUT, true);
  if (sent == -EPIPE && (from.flags & MSG_NOSIGNAL) == 0) {
    thread.process.signals.send(SIGPIPE, SI_USER, &thread);
  }
  return sent;
}

long receive_message(Thread& thread, int number, msghdr& message, int flags) {
  socket_at(thread.process, number);
  const Buffer buffer(thread.process, number, message.msg_iov, message.msg_iovlen);
  Transfer into{buffer.bytes, flags};
  const long got = buffer.spread(receive(thread, number, into));
  if (got >= 0) {
    copy_out(thread.process, into.address, message.msg_name, &message.msg_namelen);
    message.msg_controllen = 0;
    message.msg_flags = into.cut_off > 0 ? MSG_TRUNC : 0;
  }
  return got;
}

long send_message(Thread& thread, int number, const msghdr& message, int flags) {
  socket_at(thread.process, number);
  if (message.msg_controllen != 0) {
    throw Refusal{"with control messages"};
  }
  const Buffer buffer(thread.process, number, message.msg_iov, message.msg_iovlen, false);
  return transmit(
      thread, number,
      {buffer.bytes, flags, copy_in(thread.process, message.msg_name, message.msg_namelen)});
}

template <auto one>
long each_message(Thread& thread, int number, mmsghdr* messages, unsigned count, int flags) {
  long done = 0;
  for (mmsghdr& message : thread.process.memory.checked(messages, count)) {
    const long result = one(thread, number, message.msg_hdr, flags);
    if (result < 0) {
      return done > 0 ? done : result;
    }
    message.msg_len = static_cast<unsigned>(result);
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

void add_messages(Calls& calls) {
  calls.add(SYS_recvfrom, [](Thread& thread, int number, char* bytes, std::size_t size, int flags,
                             char* sender, socklen_t* length) {
    socket_at(thread.process, number);
    Transfer into{thread.process.memory.checked(bytes, size), flags};
    const long got = receive(thread, number, into);
    copy_out(thread.process, into.address, got >= 0 ? sender : nullptr, length);
    return got;
  });
  calls.add(SYS_sendto, [](Thread& thread, int number, char* bytes, std::size_t size, int flags,
                           char* to, socklen_t length) {
    socket_at(thread.process, number);
    return transmit(thread, number,
                    {thread.process.memory.checked(bytes, size, false), flags,
                     copy_in(thread.process, to, length)});
  });
  calls.add(SYS_recvmsg, receive_message);
  calls.add(SYS_sendmsg, send_message);
  calls.add(SYS_recvmmsg, &each_message<receive_message>);
  calls.add(SYS_sendmmsg, &each_message<send_message>);
}

}  // namespace

void add_transfers(Calls& calls) {
  add_messages(calls);
  calls.add(SYS_read, [](Thread& thread, int number, char* bytes, std::size_t size) {
    Transfer into{buffer_for(thread.process, number, bytes, size)};
    return receive(thread, number, into);
  });
  calls.add(SYS_write, [](Thread& thread, int number, char* bytes, std::size_t size) {
    return transmit(thread, number, {buffer_for(thread.process, number, bytes, size, false)});
  });
  calls.add(SYS_readv, [](Thread& thread, int number, const iovec* parts, unsigned count) {
    const Buffer buffer(thread.process, number, parts, count);
    Transfer into{buffer.bytes};
    return buffer.spread(receive(thread, number, into));
  });
  calls.add(SYS_writev, [](Thread& thread, int number, const iovec* parts, unsigned count) {
    return transmit(thread, number, {Buffer(thread.process, number, parts, count, false).bytes});
  });
  calls.add(SYS_pread64, [](Process& process, int number, char* bytes, std::size_t size, off_t at) {
    return seekable(process, number)->read_at(buffer_for(process, number, bytes, size), at);
  });
  calls.add(SYS_pwrite64, [](Process& process, int number, char* bytes, std::size_t size,
                             off_t at) {
    return seekable(process, number)->write_at(buffer_for(process, number, bytes, size, false), at);
  });
  calls.add(SYS_preadv,
            [](Process& process, int number, const iovec* parts, unsigned count, off_t at) {
              const Buffer buffer(process, number, parts, count);
              return buffer.spread(seekable(process, number)->read_at(buffer.bytes, at));
            });
  calls.add(SYS_pwritev,
            [](Process& process, int number, const iovec* parts, unsigned count, off_t at) {
              return seekable(process, number)
                  ->write_at(Buffer(process, number, parts, count, false).bytes, at);
            });
  calls.add(SYS_sendfile, send_file);
  calls.add_constant(
      -ENOSYS, {SYS_preadv2, SYS_pwritev2, SYS_copy_file_range, SYS_io_setup, SYS_io_uring_setup});
}

}  // namespace guests::kernel
