// These are facts of udp(7) and unix(7). How much a queue holds is left out, because it is a
// setting.
#include <sys/un.h>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

int udp_port(int flags = 0) { return on_loopback(socket(AF_INET, SOCK_DGRAM | flags, 0)); }
int local_socket(int type = SOCK_STREAM) { return socket(AF_UNIX, type, 0); }

long send_to(int from, Address to, const std::string& text) {
  return sendto(from, text.data(), text.size(), 0, to.raw(), to.size);
}

Address named(const std::string& path) {
  sockaddr_un name{AF_UNIX, {}};
  path.copy(name.sun_path, sizeof name.sun_path - 1);
  Address address;
  std::memcpy(&address.bytes, &name, sizeof name);
  address.size = static_cast<socklen_t>(sizeof name.sun_family + path.size() + 1);
  return address;
}

void udp_datagrams() {
  const int near = udp_port();
  const int far = udp_port();
  const Address to = address_of(near);
  say("udp, events", events_of(near));
  say("udp, write without a peer", put(far, "x"));
  send_to(far, to, "abcdef");
  say("udp, length by MSG_TRUNC", recv(near, nullptr, 0, MSG_PEEK | MSG_TRUNC));
  say("udp, FIONREAD", unread_bytes(near));
  char bytes[2];
  iovec part{bytes, sizeof bytes};
  Address sender;
  msghdr message{sender.raw(), sender.size, &part, 1, nullptr, 0, 0};
  say("udp, short recvmsg", text_of(bytes, recvmsg(near, &message, 0)));
  sender.size = message.msg_namelen;
  say_whether("udp, it is marked as cut", message.msg_flags == MSG_TRUNC);
  say_whether("udp, it tells the sender", sender == address_of(far));
  say("udp, the rest", receive(near, MSG_DONTWAIT));
  send_to(far, to, "");
  say("udp, empty datagram", receive(near));
  say("udp, too long", send_to(far, to, std::string(65508, 'x')));
  say("udp, longest", send_to(far, to, std::string(65507, 'x')));
  say("udp, longest arrives", recv(near, nullptr, 0, MSG_TRUNC));
  say("udp, port in use", bind_to(socket(AF_INET, SOCK_DGRAM, 0), to));
  say("udp, listen", listen(near, 1));
}

void connected_udp() {
  const int near = udp_port();
  const int far = udp_port();
  must(connect_to(near, address_of(far)));
  send_to(udp_port(), address_of(near), "stranger");
  send_to(far, address_of(near), "peer");
  say("connected udp hears", take(near));
  auto other = soon([=] { shutdown(near, SHUT_RDWR); });
  say("udp, shutdown wakes a reader", take(near));
  other.join();
  say("shut udp, events", events_of(near));
  say("shut udp, MSG_DONTWAIT", receive(near, MSG_DONTWAIT));
  say("shut udp, write", put(near, "x"));
}

void many_messages() {
  const int near = udp_port();
  const int far = udp_port();
  must(connect_to(far, address_of(near)));
  char bytes[4] = "abc";
  iovec part{bytes, 3};
  mmsghdr messages[3]{};
  for (mmsghdr& message : messages) {
    message.msg_hdr.msg_iov = &part;
    message.msg_hdr.msg_iovlen = 1;
  }
  say("sendmmsg", sendmmsg(far, messages, 3, 0));
  say("recvmmsg", recvmmsg(near, messages, 2, 0, nullptr));
  say("recvmmsg, MSG_WAITFORONE", recvmmsg(near, messages, 3, MSG_WAITFORONE, nullptr));
  say("recvmmsg, nothing", recvmmsg(near, messages, 3, MSG_DONTWAIT, nullptr));
  put(far, "x");
  must(recvmmsg(near, messages, 1, 0, nullptr));
  say("recvmmsg, length", messages[0].msg_len);
}

void local_stream() {
  const auto [near, far] = local_ends();
  put(far, "ab");
  put(far, "cd");
  say("local, MSG_PEEK", receive(near, MSG_PEEK));
  say("local, read", take(near, 3));
  shutdown(far, SHUT_WR);
  say("local half closed, events", events_of(near));
  put(near, "unread");
  close(far);
  say("local reset, events", events_of(near));
  say("local reset, read", take(near));
  say("local reset, second read", take(near));
  say("local reset, third read", take(near));
  say("local reset, write", put(near, "x"));
}

void full_local_stream() {
  const auto [near, far] = local_ends(SOCK_STREAM | SOCK_NONBLOCK);
  set_option(far, SO_SNDBUF, 4096);
  const long sent = fill_up(far);
  say_whether("local, a small SO_SNDBUF holds little", sent < 65536);
  say("local full, events", events_of(far));
  say_whether("local full, all arrives", drain(near) == sent);
  say("local drained, events", events_of(far));
}

void local_messages() {
  const Ends packets = local_ends(SOCK_SEQPACKET);
  put(packets.far, "abc");
  put(packets.far, "de");
  close(packets.far);
  say("packets, short read", take(packets.near, 2));
  say("packets, next", take(packets.near));
  say("packets, end", take(packets.near));
  const int server = local_socket(SOCK_DGRAM);
  const int client = local_socket(SOCK_DGRAM);
  must(bind_to(server, named("log")));
  say("local datagram, sendto", send_to(client, named("log"), "hi"));
  say("local datagram, read", take(server));
  say("local, wrong type", connect_to(local_socket(), named("log")));
  must(connect_to(client, named("log")));
  close(server);
  say("local datagram, closed peer", put(client, "x"));
}

void named_local_sockets() {
  const Address door = named("door");
  const int listener = local_socket();
  say("named, missing", connect_to(local_socket(), door));
  say("named, bind", bind_to(listener, door));
  say_whether("named, getsockname", address_of(listener) == door);
  say("named, before listen", connect_to(local_socket(), door));
  say("named, open", open("door", O_RDONLY));
  listen(listener, 0);
  const int caller = local_socket();
  say("named, connect", connect_to(caller, door));
  say("named, full queue", connect_to(local_socket(SOCK_STREAM | SOCK_NONBLOCK), door));
  put(caller, "early");
  say("named, data before accept", take(accept_from(listener)));
  must(rename("door", "gate"));
  const int forgotten = local_socket();
  say("named, renamed", connect_to(forgotten, named("gate")));
  close(listener);
  say("named, closed before accept", take(forgotten));
  say("named, stale connect", connect_to(local_socket(), named("gate")));
  say("named, stale bind", bind_to(local_socket(), named("gate")));
  unlink("gate");
  say("named, bind after unlink", bind_to(local_socket(), named("gate")));
}

void shut_local_listener() {
  const int listener = local_socket();
  must(bind_to(listener, named("shut")));
  listen(listener, 4);
  const auto other = soon([=] { shutdown(listener, SHUT_RDWR); });
  say("named, shutdown wakes accept", accept_from(listener));
  say("named, connect after shutdown", connect_to(local_socket(), named("shut")));
}

}  // namespace

void tell_udp_and_local() {
  udp_datagrams();
  connected_udp();
  many_messages();
  local_stream();
  full_local_stream();
  local_messages();
  named_local_sockets();
  shut_local_listener();
}

}  // namespace facts
