// Sockets, and what reads and writes descriptors.
#include <fcntl.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

#include <array>
#include <cstdarg>
#include <span>

#include "simnet/guests/modules/calls.h"
#include "simnet/guests/modules/channels.h"
#include "simnet/guests/modules/datagram.h"
#include "simnet/guests/modules/real.h"
#include "simnet/guests/modules/stream.h"

namespace guests {

void replace_sockets() {}

namespace {

int add(Process& process, std::shared_ptr<Descriptor> descriptor, bool non_blocking) {
  descriptor->set_non_blocking(non_blocking);
  return process.add(std::move(descriptor));
}

Address address_from(const sockaddr* address, socklen_t size) {
  Address result;
  result.size = std::min<socklen_t>(size, sizeof result.bytes);
  std::copy_n(reinterpret_cast<const char*>(address), result.size,
              reinterpret_cast<char*>(&result.bytes));
  return result;
}

void give(const Address& from, sockaddr* address, socklen_t* size) {
  if (address != nullptr && size != nullptr) {
    std::copy_n(reinterpret_cast<const char*>(&from.bytes), std::min(*size, from.size),
                reinterpret_cast<char*>(address));
    *size = from.size;
  }
}

std::pair<int, int> join(Process& process, std::shared_ptr<Channel> there,
                         std::shared_ptr<Channel> back, bool non_blocking) {
  const auto a = std::make_shared<PipeEnd>(back, there);
  const auto b = std::make_shared<PipeEnd>(there, back);
  PipeEnd::join(a, b);
  return {add(process, a, non_blocking), add(process, b, non_blocking)};
}

int accept_from(int number, sockaddr* address, socklen_t* size, int flags) {
  const auto socket = kind_of<Socket>(number);
  if (!socket) {
    return told(-EBADF);
  }
  Address peer;
  int error = 0;
  std::shared_ptr<Socket> accepted = socket->accept(peer, error);
  if (!accepted) {
    return told(error);
  }
  give(peer, address, size);
  return add(*Process::current(), std::move(accepted), (flags & SOCK_NONBLOCK) != 0);
}

int control(int number, int command, long argument) {
  const auto descriptor = descriptor_of(number);
  if (!descriptor) {
    return told(-EBADF);
  }
  switch (command) {
    case F_GETFL:
      return descriptor->flags() | (descriptor->non_blocking() ? O_NONBLOCK : 0);
    case F_SETFL:
      descriptor->set_non_blocking((argument & O_NONBLOCK) != 0);
      return 0;
    case F_GETFD:
    case F_SETFD:
      return 0;
    case F_GETLK:
    case F_OFD_GETLK:  // a host has one process, so nobody else holds a lock
      reinterpret_cast<struct flock*>(argument)->l_type = F_UNLCK;
      return 0;
    case F_SETLK:
    case F_SETLKW:
    case F_OFD_SETLK:
    case F_OFD_SETLKW:
      return 0;
    case F_DUPFD:
    case F_DUPFD_CLOEXEC:
      return Process::current()->add(descriptor);
    default:
      return told(-EINVAL);
  }
}

}  // namespace
}  // namespace guests

using guests::descriptor_of;
using guests::kind_of;
using guests::Process;
using guests::told;

extern "C" {

int socket(int domain, int type, int protocol) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(socket)(domain, type, protocol);
  }
  const int kind = type & ~(SOCK_NONBLOCK | SOCK_CLOEXEC);
  if (domain != AF_INET) {  // this network knows IPv4 only
    return told(-EAFNOSUPPORT);
  }
  simnet::HostContext& context = process->host().context();
  std::shared_ptr<guests::Descriptor> made;
  if (kind == SOCK_STREAM) {
    made = std::make_shared<guests::Stream>(context);
  } else if (kind == SOCK_DGRAM) {
    made = std::make_shared<guests::Datagram>(context);
  } else {
    return told(-EPROTONOSUPPORT);
  }
  return guests::add(*process, std::move(made), (type & SOCK_NONBLOCK) != 0);
}

int socketpair(int domain, int type, int protocol, int pair[2]) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(socketpair)(domain, type, protocol, pair);
  }
  std::tie(pair[0], pair[1]) =
      guests::join(*process, std::make_shared<guests::Channel>(),
                   std::make_shared<guests::Channel>(), (type & SOCK_NONBLOCK) != 0);
  return 0;
}

int pipe2(int pair[2], int flags) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(pipe2)(pair, flags);
  }
  std::tie(pair[1], pair[0]) = guests::join(*process, std::make_shared<guests::Channel>(), nullptr,
                                            (flags & O_NONBLOCK) != 0);
  return 0;
}
int pipe(int pair[2]) noexcept {
  return Process::current() == nullptr ? REAL(pipe)(pair) : pipe2(pair, 0);
}

int eventfd(unsigned int count, int flags) noexcept {
  Process* process = Process::current();
  return process == nullptr ? REAL(eventfd)(count, flags)
                            : guests::add(*process, std::make_shared<guests::Counter>(count),
                                          (flags & EFD_NONBLOCK) != 0);
}

int bind(int number, const sockaddr* address, socklen_t size) noexcept {
  const auto socket = kind_of<guests::Socket>(number);
  return socket ? told(socket->bind(guests::address_from(address, size)))
                : REAL(bind)(number, address, size);
}
int listen(int number, int backlog) noexcept {
  const auto socket = kind_of<guests::Socket>(number);
  return socket ? told(socket->listen(backlog)) : REAL(listen)(number, backlog);
}
int connect(int number, const sockaddr* address, socklen_t size) {
  const auto socket = kind_of<guests::Socket>(number);
  return socket ? told(socket->connect(guests::address_from(address, size)))
                : REAL(connect)(number, address, size);
}
int accept(int number, sockaddr* address, socklen_t* size) {
  return Process::current() == nullptr ? REAL(accept)(number, address, size)
                                       : guests::accept_from(number, address, size, 0);
}
int accept4(int number, sockaddr* address, socklen_t* size, int flags) {
  return Process::current() == nullptr ? REAL(accept4)(number, address, size, flags)
                                       : guests::accept_from(number, address, size, flags);
}
int shutdown(int number, int how) noexcept {
  const auto socket = kind_of<guests::Socket>(number);
  return socket ? told(socket->shutdown(how)) : REAL(shutdown)(number, how);
}

int getsockname(int number, sockaddr* address, socklen_t* size) noexcept {
  const auto socket = kind_of<guests::Socket>(number);
  if (!socket) {
    return REAL(getsockname)(number, address, size);
  }
  guests::Address local;
  const int result = socket->local(local);
  guests::give(local, address, size);
  return told(result);
}
int getpeername(int number, sockaddr* address, socklen_t* size) noexcept {
  const auto socket = kind_of<guests::Socket>(number);
  if (!socket) {
    return REAL(getpeername)(number, address, size);
  }
  guests::Address remote;
  const int result = socket->remote(remote);
  if (result == 0) {
    guests::give(remote, address, size);
  }
  return told(result);
}
int setsockopt(int number, int level, int name, const void* value, socklen_t size) noexcept {
  const auto socket = kind_of<guests::Socket>(number);
  return socket ? told(socket->set_option(level, name, value, size))
                : REAL(setsockopt)(number, level, name, value, size);
}
int getsockopt(int number, int level, int name, void* value, socklen_t* size) noexcept {
  const auto socket = kind_of<guests::Socket>(number);
  return socket ? told(socket->get_option(level, name, value, *size))
                : REAL(getsockopt)(number, level, name, value, size);
}

// ---- Data

ssize_t recvmsg(int number, msghdr* message, int flags) {
  const auto socket = kind_of<guests::Socket>(number);
  if (!socket) {
    return REAL(recvmsg)(number, message, flags);
  }
  guests::Address sender;
  const std::span<const iovec> into(message->msg_iov, message->msg_iovlen);
  const ssize_t bytes = socket->receive_from(into, sender, flags);
  if (message->msg_name != nullptr) {
    guests::give(sender, static_cast<sockaddr*>(message->msg_name), &message->msg_namelen);
  }
  message->msg_controllen = 0;
  message->msg_flags = 0;
  return told(bytes);
}
ssize_t recvfrom(int number, void* into, std::size_t size, int flags, sockaddr* address,
                 socklen_t* address_size) {
  const auto socket = kind_of<guests::Socket>(number);
  if (!socket) {
    return REAL(recvfrom)(number, into, size, flags, address, address_size);
  }
  const std::array<iovec, 1> memory{iovec{into, size}};
  guests::Address sender;
  const ssize_t bytes = socket->receive_from(memory, sender, flags);
  guests::give(sender, address, address_size);
  return told(bytes);
}
ssize_t recv(int number, void* into, std::size_t size, int flags) {
  const auto descriptor = descriptor_of(number);
  const std::array<iovec, 1> memory{iovec{into, size}};
  return descriptor ? told(descriptor->read(memory, flags)) : REAL(recv)(number, into, size, flags);
}
ssize_t read(int number, void* into, std::size_t size) {
  const auto descriptor = descriptor_of(number);
  const std::array<iovec, 1> memory{iovec{into, size}};
  return descriptor ? told(descriptor->read(memory, 0)) : REAL(read)(number, into, size);
}
ssize_t readv(int number, const iovec* into, int count) {
  const auto descriptor = descriptor_of(number);
  const std::span<const iovec> memory(into, static_cast<std::size_t>(count));
  return descriptor ? told(descriptor->read(memory, 0)) : REAL(readv)(number, into, count);
}

ssize_t sendmsg(int number, const msghdr* message, int flags) {
  const auto socket = kind_of<guests::Socket>(number);
  if (!socket) {
    return REAL(sendmsg)(number, message, flags);
  }
  const std::span<const iovec> from(message->msg_iov, message->msg_iovlen);
  return told(message->msg_name == nullptr
                  ? socket->write(from, flags)
                  : socket->send_to(from,
                                    guests::address_from(static_cast<sockaddr*>(message->msg_name),
                                                         message->msg_namelen),
                                    flags));
}
ssize_t sendto(int number, const void* from, std::size_t size, int flags, const sockaddr* address,
               socklen_t address_size) {
  const auto socket = kind_of<guests::Socket>(number);
  const std::array<iovec, 1> memory{iovec{const_cast<void*>(from), size}};
  return !socket ? REAL(sendto)(number, from, size, flags, address, address_size)
         : address == nullptr
             ? told(socket->write(memory, flags))
             : told(socket->send_to(memory, guests::address_from(address, address_size), flags));
}
ssize_t send(int number, const void* from, std::size_t size, int flags) {
  const auto descriptor = descriptor_of(number);
  const std::array<iovec, 1> memory{iovec{const_cast<void*>(from), size}};
  return descriptor ? told(descriptor->write(memory, flags))
                    : REAL(send)(number, from, size, flags);
}
ssize_t write(int number, const void* from, std::size_t size) {
  const auto descriptor = descriptor_of(number);
  const std::array<iovec, 1> memory{iovec{const_cast<void*>(from), size}};
  return descriptor ? told(descriptor->write(memory, 0)) : REAL(write)(number, from, size);
}
ssize_t writev(int number, const iovec* from, int count) {
  const auto descriptor = descriptor_of(number);
  const std::span<const iovec> memory(from, static_cast<std::size_t>(count));
  return descriptor ? told(descriptor->write(memory, 0)) : REAL(writev)(number, from, count);
}

// ---- The descriptor itself

int close(int number) {
  Process* process = Process::current();
  if (process != nullptr && (number <= STDERR_FILENO || number >= guests::kFirstDescriptor)) {
    return process->close(number) ? 0 : told(-EBADF);
  }
  if (process != nullptr) {
    process->forget_real(number);
  }
  return REAL(close)(number);
}
int dup(int number) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(dup)(number);
  }
  if (number == STDIN_FILENO) {
    const auto input = std::make_shared<guests::Channel>();
    input->bytes = std::exchange(process->program().input, {});
    input->closed = true;
    return process->add(std::make_shared<guests::PipeEnd>(input, nullptr));
  }
  const auto descriptor = descriptor_of(number);
  return descriptor ? process->add(descriptor) : REAL(dup)(number);
}
int ioctl(int number, unsigned long request, ...) noexcept {
  va_list arguments;
  va_start(arguments, request);
  int* argument = va_arg(arguments, int*);
  va_end(arguments);
  const auto descriptor = descriptor_of(number);
  if (!descriptor) {
    return REAL(ioctl)(number, request, argument);
  }
  if (request == FIONBIO) {
    descriptor->set_non_blocking(*argument != 0);
    return 0;
  }
  if (request == FIONREAD) {
    *argument = static_cast<int>(descriptor->available());
    return 0;
  }
  return told(-EINVAL);
}
int fcntl(int number, int command, ...) {
  va_list arguments;
  va_start(arguments, command);
  const long argument = va_arg(arguments, long);
  va_end(arguments);
  return number >= guests::kFirstDescriptor && Process::current() != nullptr
             ? guests::control(number, command, argument)
             : REAL(fcntl)(number, command, argument);
}
int fcntl64(int number, int command, ...) {
  va_list arguments;
  va_start(arguments, command);
  const long argument = va_arg(arguments, long);
  va_end(arguments);
  return fcntl(number, command, argument);
}

}  // extern "C"
