// System calls that make sockets and connections.
#include <linux/netlink.h>
#include <netinet/in.h>

#include "simnet/guests/kernel/calls/calls.h"
#include "simnet/guests/kernel/net/sockets.h"

namespace guests::kernel {
namespace {

int type_in(int flags) {
  const int type = flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC);
  require(type == SOCK_STREAM || type == SOCK_DGRAM || type == SOCK_SEQPACKET,
          type == SOCK_RAW ? EPERM : EINVAL);
  return type;
}

int open_netlink(Process& process, int flags, int protocol) {
  const int type = flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC);
  require(type == SOCK_RAW || type == SOCK_DGRAM, ESOCKTNOSUPPORT);
  if (protocol != NETLINK_ROUTE) {
    if (protocol != NETLINK_AUDIT) {  // PAM asks for that, and takes this error for "no audit"
      process.kernel.note_gap("netlink has no protocol " + std::to_string(protocol));
    }
    return -EPROTONOSUPPORT;
  }
  return process.descriptors.add(make_netlink_socket(process.kernel, type), flags);
}

int open_socket(Thread& thread, int family, int flags, int protocol) {
  Process& process = thread.process;
  if (family == AF_NETLINK) {
    return open_netlink(process, flags, protocol);
  }
  require(family == AF_UNIX || family == AF_INET || family == AF_INET6, EAFNOSUPPORT);
  const int type = type_in(flags);
  if (family == AF_UNIX) {
    return process.descriptors.add(make_local_socket(process.kernel, type), flags);
  }
  const bool tcp = type == SOCK_STREAM;
  require(
      type != SOCK_SEQPACKET && (protocol == 0 || protocol == (tcp ? IPPROTO_TCP : IPPROTO_UDP)),
      EPROTONOSUPPORT);
  // A thread that is killed does not wait, and so leaves the loop.
  for (Time next; next <= process.machine.now() && process.kernel.holds_sockets();) {
    next = process.machine.after(std::chrono::milliseconds(1));
    thread.wait_unless_killed(next, [] { return false; });
  }
  return process.descriptors.add((tcp ? make_tcp_socket : make_udp_socket)(process.kernel, family),
                                 flags);
}

long connect_to(Thread& thread, int number, Array<char> to, socklen_t size) {
  const auto socket = socket_at(thread.process, number);
  const std::string address = copy_in(thread.process, to.at, size);
  long first = 0;
  const long result = thread.retry_on(*socket, POLLOUT, true, [&] {
    const long outcome = socket->connect(address);
    first = first == 0 ? outcome : first;
    return outcome == -EINPROGRESS || outcome == -EALREADY ? -EAGAIN : outcome;
  });
  return result == -EAGAIN ? first : result;
}

long accept_caller(Thread& thread, int number, Address told, socklen_t* size, int flags) {
  Process& process = thread.process;
  require((flags & ~(SOCK_NONBLOCK | SOCK_CLOEXEC)) == 0, EINVAL);
  const auto listener = socket_at(process, number);
  return thread.retry_on(*listener, POLLIN, true, [&] {
    const int free = process.descriptors.first_free();  // without one, the caller goes on waiting
    std::string caller;
    const auto accepted = listener->accept(caller);
    copy_out(process, caller, accepted ? told : 0, size);
    return accepted ? process.descriptors.add(accepted, flags, free) : -EAGAIN;
  });
}

}  // namespace

void add_sockets(Calls& calls) {
  calls.add(SYS_socket, open_socket);
  calls.add(SYS_socketpair, [](Process& process, int family, int flags, int, Pair& ends) {
    require(family == AF_UNIX, EOPNOTSUPP);
    ends = open_pair(process, type_in(flags), flags);
  });
  calls.add(SYS_bind, [](Process& process, int number, Array<char> to, socklen_t size) {
    socket_at(process, number)->bind(copy_in(process, to.at, size));
  });
  calls.add(SYS_listen, [](Process& process, int number, unsigned backlog) {
    socket_at(process, number)->listen(std::min<unsigned>(backlog, SOMAXCONN) + 1);
  });
  calls.add(SYS_connect, connect_to);
  calls.add(SYS_accept4, accept_caller);
  calls.add(SYS_accept, [](Thread& thread, int number, Address told, socklen_t* size) {
    return accept_caller(thread, number, told, size, 0);
  });
  calls.add(SYS_shutdown, [](Process& process, int number, unsigned how) {
    require(how <= SHUT_RDWR, EINVAL);
    socket_at(process, number)->shut_down(how != SHUT_WR, how != SHUT_RD);
  });
  calls.add(SYS_getsockname, [](Process& process, int number, Address into, socklen_t* size) {
    copy_out(process, socket_at(process, number)->local(), into, size);
  });
  calls.add(SYS_getpeername, [](Process& process, int number, Address into, socklen_t* size) {
    copy_out(process, socket_at(process, number)->remote(), into, size);
  });
  calls.add(SYS_setsockopt, [](Process& process, int number, int level, int name, Array<char> value,
                               socklen_t size) {
    socket_at(process, number)->set_option(level, name, copy_in(process, value.at, size));
  });
  calls.add(SYS_getsockopt,
            [](Process& process, int number, int level, int name, Address into, socklen_t& size) {
              copy_out(process, socket_at(process, number)->get_option(level, name).substr(0, size),
                       into, &size);
            });
}

}  // namespace guests::kernel
