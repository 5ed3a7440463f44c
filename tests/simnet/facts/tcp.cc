// These are facts of tcp(7) and socket(7). Sizes of buffers and the values of defaults are left
// out, because they depend on the kernel and its settings.
#include <netinet/tcp.h>
#include <sys/uio.h>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

// Linux takes a reset in several steps under the socket's lock, for which setsockopt waits.
void await_reset(int socket) {
  await(socket, POLLHUP);
  must(set_option(socket, SO_KEEPALIVE, 0));
}

void close_with_reset(int socket) {
  must(set_option(socket, SO_LINGER, linger{1, 0}));
  close(socket);
}

int reusing(int socket) {
  must(set_option(socket, SO_REUSEADDR, 1));
  return socket;
}

void unconnected_socket() {
  const int fresh = tcp_socket();
  say("unconnected, events", events_of(fresh));
  say("unconnected, read", take(fresh));
  say("unconnected, write", put(fresh, "x"));
  say("unconnected, accept", accept_from(fresh));
  say("unconnected, shutdown", shutdown(fresh, SHUT_WR));
}

void half_closed_connection() {
  const auto [near, far] = tcp_ends();
  say("connected, events", events_of(near));
  say("connected, read of no bytes", take(near, 0));
  put(far, "abc");
  shutdown(far, SHUT_WR);
  await(near, POLLRDHUP);
  say("half closed, events", events_of(near));
  say("half closed, FIONREAD", unread_bytes(near));
  say("half closed, data", take(near));
  say("half closed, peek at the end", receive(near, MSG_PEEK));
  say("half closed, end", take(near));
  say("half closed, the closer writes", put(far, "x"));
  say("half closed, the other writes", put(near, "y"));
  say("half closed, the closer reads", take(far));
  shutdown(near, SHUT_WR);
  await(far, POLLRDHUP);
  say("both closed, events", events_of(far));
  say("both closed, read", take(far));
  say("both closed, shutdown", shutdown(far, SHUT_RDWR));
}

void closed_with_unread_data() {
  const auto [near, far] = tcp_ends();
  put(near, "unread");
  put(far, "last words");
  await(far);
  await(near);
  close(far);
  await_reset(near);
  say("unread data, events", events_of(near));
  say("unread data, read", take(near));
  say("unread data, second read", take(near));
  say("unread data, third read", take(near));
  say("unread data, write", put(near, "x"));
  say("unread data, last events", events_of(near));
}

void writing_to_closed_peer() {
  const auto [near, far] = tcp_ends();
  close(far);
  await(near);
  say("closed peer, events", events_of(near));
  say("closed peer, first write", put(near, "x"));
  await_reset(near);
  say("closed peer, events after it", events_of(near));
  say("closed peer, read", take(near));
  say("closed peer, second write", put(near, "x"));
}

void reset_by_linger() {
  const auto [near, far] = tcp_ends();
  put(far, "last words");
  await(near);
  close_with_reset(far);
  await_reset(near);
  Address peer;
  say("reset, getpeername", getpeername(near, peer.raw(), &peer.size));
  say("reset, write", put(near, "x"));
  say("reset, second write", put(near, "x"));
  say("reset, read", take(near));
  say("reset, second read", take(near));
  say("reset, shutdown", shutdown(near, SHUT_WR));
}

void refused_connection() {
  const int deaf = on_loopback(tcp_socket());
  const int hasty = tcp_socket(SOCK_NONBLOCK);
  say("refused, non-blocking connect", connect_to(hasty, address_of(deaf)));
  await_reset(hasty);
  say("refused, events", events_of(hasty));
  say_error("refused, SO_ERROR", option_of(hasty, SO_ERROR));
  say_error("refused, SO_ERROR again", option_of(hasty, SO_ERROR));
  const int patient = tcp_socket();
  say("refused, blocking connect", connect_to(patient, address_of(deaf)));
  listen(deaf, 1);
  say("refused, another try after listen", connect_to(patient, address_of(deaf)));
  say("connect when connected", connect_to(patient, address_of(deaf)));
}

void accept_queue() {
  const int listener = tcp_listener();
  say("listener, events", events_of(listener));
  const int first = caller_of(listener);
  await(listener);
  const int second = caller_of(listener);
  say("listener with callers, events", events_of(listener));
  put(second, "hi");
  close(second);
  Address told;
  const int accepted = accept4(listener, told.raw(), &told.size, SOCK_NONBLOCK);
  say_whether("accept tells the first caller", told == address_of(first));
  say("accept4, non-blocking read", take(accepted));
  const int gone = accept_from(listener);
  say("gone before accept, read", take(gone));
  say("gone before accept, end", take(gone));
  const int rude = caller_of(listener);
  await(listener);
  close_with_reset(rude);
  nap();
  must(fcntl(listener, F_SETFL, O_NONBLOCK));
  say("reset before accept, read", take(accept_from(listener)));
  say("accept without callers", accept_from(listener));
  const int forgotten = caller_of(listener);
  await(listener);
  close(listener);
  say("listener closed before accept", take(forgotten));
}

// A backlog of 0 holds one caller if SYN cookies are on, which is the default.
void full_accept_queue() {
  const int listener = tcp_listener(0);
  caller_of(listener);
  await(listener);
  const int late = tcp_socket(SOCK_NONBLOCK);
  say("full queue, connect", connect_to(late, address_of(listener)));
  nap();
  say("full queue, events", events_of(late));
  say("full queue, connect again", connect_to(late, address_of(listener)));
  say("full queue, write", put(late, "x"));
  say("full queue, read", take(late));
  close(late);
  listen(listener, 8);
  const int next = tcp_socket();
  set_option(next, SO_SNDTIMEO, timeval{kPatience_ms / 1000, 0});
  say("connect after listen has lengthened the queue", connect_to(next, address_of(listener)));
}

Address left_in_time_wait(int listener) {
  listen(on_loopback(listener), 1);
  const Address address = address_of(listener);
  const int caller = caller_of(listener);
  close(accept_from(listener));
  await(caller);
  close(caller);
  close(listener);
  nap();
  return address;
}

void ports_in_use() {
  const Address plain = left_in_time_wait(tcp_socket());
  say("TIME_WAIT, bind", bind_to(tcp_socket(), plain));
  say("TIME_WAIT, only the new socket reuses", bind_to(reusing(tcp_socket()), plain));
  const Address reused = left_in_time_wait(reusing(tcp_socket()));
  say("TIME_WAIT, only the old socket reuses", bind_to(tcp_socket(), reused));
  const int heir = reusing(tcp_socket());
  say("TIME_WAIT, both reuse", bind_to(heir, reused));
  say("TIME_WAIT, listen", listen(heir, 1));
  say("SO_REUSEADDR beside a listener", bind_to(reusing(tcp_socket()), reused));
  say("second bind", bind_to(heir, reused));
}

void receive_flags() {
  const Ends ends = tcp_ends();
  say("MSG_DONTWAIT", receive(ends.near, MSG_DONTWAIT));
  put(ends.far, "abc");
  say("MSG_PEEK", receive(ends.near, MSG_PEEK));
  auto writer = soon([&] { put(ends.far, "def"); });
  say("MSG_WAITALL", receive(ends.near, MSG_WAITALL, 5));
  writer = soon([&] {
    put(ends.far, "gh");
    shutdown(ends.far, SHUT_WR);
  });
  say("MSG_WAITALL with MSG_PEEK", receive(ends.near, MSG_WAITALL | MSG_PEEK, 3));
  say("MSG_WAITALL up to the end", receive(ends.near, MSG_WAITALL));
  put(ends.near, "abc");
  char bytes[4]{};
  const iovec parts[] = {{bytes + 2, 2}, {bytes, 2}};
  say("readv", readv(ends.far, parts, 2));
  say("readv, bytes", text_of(bytes, 4));
}

void socket_timeouts() {
  const auto [near, far] = tcp_ends();
  set_option(near, SO_RCVTIMEO, timeval{0, 5000});
  say("SO_RCVTIMEO, read", take(near));
  put(far, "ab");
  await(near);
  say("SO_RCVTIMEO, MSG_WAITALL", receive(near, MSG_WAITALL));
  say("SO_RCVTIMEO, too many microseconds", set_option(near, SO_RCVTIMEO, timeval{0, 2'000'000}));
  say("SO_RCVTIMEO as an int", set_option(near, SO_RCVTIMEO, 1000));
  const int listener = tcp_listener();
  set_option(listener, SO_RCVTIMEO, timeval{0, 5000});
  say("SO_RCVTIMEO, accept", accept_from(listener));
}

void partial_tcp_writes() {
  const auto [near, far] = tcp_ends();
  set_option(far, SO_SNDBUF, 65536);
  set_option(far, SO_SNDTIMEO, timeval{0, 5000});
  const std::string much(16 << 20, 'x');
  long sent = put(far, much);
  say_whether("SO_SNDTIMEO, the write is partial", sent > 0 && sent < std::ssize(much));
  sent += fill_up(far);
  say_error("nobody reads, write", errno);
  shutdown(far, SHUT_WR);
  say("full and shut, write", put(far, "x"));
  say("full and shut, events", events_of(far));
  close(far);
  say_whether("all that was written arrives after close", drain(near) == sent);
}

void shutdown_in_another_thread() {
  const Ends ends = tcp_ends();
  auto other = soon([&] { shutdown(ends.near, SHUT_RD); });
  say("SHUT_RD wakes a reader", take(ends.near));
  other = soon([&] { shutdown(ends.far, SHUT_RDWR); });
  say("SHUT_RDWR wakes a reader", take(ends.far));
  const int listener = tcp_listener();
  other = soon([=] { shutdown(listener, SHUT_RDWR); });
  say("shutdown wakes accept", accept_from(listener));
}

void tcp_options() {
  const int listener = tcp_listener();
  set_option(listener, TCP_NODELAY, 1, IPPROTO_TCP);
  caller_of(listener);
  const int accepted = accept_from(listener);
  say("TCP_NODELAY is inherited", option_of(accepted, TCP_NODELAY, IPPROTO_TCP));
  say("SO_ACCEPTCONN", option_of(listener, SO_ACCEPTCONN));
  say("SO_TYPE", option_of(accepted, SO_TYPE));
  say("SO_PROTOCOL", option_of(accepted, SO_PROTOCOL));
  say_whether("TCP_MAXSEG is positive", option_of(accepted, TCP_MAXSEG, IPPROTO_TCP) > 0);
  say_whether("TCP_KEEPIDLE is positive", option_of(accepted, TCP_KEEPIDLE, IPPROTO_TCP) > 0);
  say("unknown option", set_option(accepted, 9999, 1));
}

}  // namespace

void tell_tcp() {
  unconnected_socket();
  half_closed_connection();
  closed_with_unread_data();
  writing_to_closed_peer();
  reset_by_linger();
  refused_connection();
  accept_queue();
  full_accept_queue();
  ports_in_use();
  receive_flags();
  socket_timeouts();
  partial_tcp_writes();
  shutdown_in_another_thread();
  tcp_options();
}

}  // namespace facts
