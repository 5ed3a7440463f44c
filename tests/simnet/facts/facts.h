// Helpers for facts, which are questions that real Linux and the simulated kernel must answer
// alike. No answer may depend on timing: what must come is awaited, and a pause only makes the more
// interesting of two orders likely. A group is a short process, so most descriptors stay open.
#pragma once

#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <string>
#include <thread>

namespace facts {

// Each group runs in an empty working folder, with SIGPIPE ignored and only descriptors 0 to 2
// open.
void tell_tcp();
void tell_udp_and_local();
void tell_waits();
void tell_descriptors();
void tell_files();
void tell_signals();
void tell_threads();
void tell_clocks();
void tell_memory();
void tell_bad_arguments();
void tell_processes();
void tell_sharing();
void tell_names();
void tell_system();

constexpr int kPatience_ms = 10'000;
constexpr long kMillisecond_ns = 1'000'000;
constexpr long kSecond_ns = 1000 * kMillisecond_ns;

inline std::string error_name(int error) {
  const char* const name = strerrorname_np(error);
  return name != nullptr ? name : std::to_string(error);
}
inline void say(const char* what, const std::string& answer) {
  std::printf("%s: %s\n", what, answer.c_str());
  std::fflush(stdout);
}
// A negative result stands for the error in errno.
inline void say(const char* what, long result) {
  say(what, result < 0 ? error_name(errno) : std::to_string(result));
}
inline void say_whether(const char* what, bool holds) { say(what, holds ? "yes" : "no"); }
inline void say_error(const char* what, int error) { say(what, error_name(error)); }

// A step that only prepares a fact prints a line if it fails.
inline int must(long result, const char* caller = __builtin_FUNCTION()) {
  if (result < 0) {
    say(caller, "FAILED with " + error_name(errno));
  }
  return static_cast<int>(result);
}

inline long now_ns(clockid_t clock = CLOCK_MONOTONIC) {
  timespec time{};
  must(clock_gettime(clock, &time));
  return time.tv_sec * kSecond_ns + time.tv_nsec;
}
inline timespec in_ms(long ms, clockid_t clock = CLOCK_REALTIME) {
  const long then_ns = now_ns(clock) + ms * kMillisecond_ns;
  return {then_ns / kSecond_ns, then_ns % kSecond_ns};
}
inline void nap() { usleep(5000); }

template <class Condition>
bool eventually(Condition holds) {
  for (int waited_ms = 0; waited_ms < kPatience_ms; ++waited_ms) {
    if (holds()) {
      return true;
    }
    usleep(1000);
  }
  return false;
}

// Another thread acts, most likely after the caller has begun to wait.
template <class Action>
[[nodiscard]] std::jthread soon(Action act) {
  return std::jthread([act] {
    nap();
    act();
  });
}

inline std::string event_names(int events) {
  const auto name = [events](int event, const char* text) {
    return std::string((events & event) != 0 ? text : "");
  };
  const std::string all = name(POLLIN, " IN") + name(POLLOUT, " OUT") + name(POLLERR, " ERR") +
                          name(POLLHUP, " HUP") + name(POLLRDHUP, " RDHUP") +
                          name(POLLNVAL, " NVAL");
  return all.empty() ? "none" : all.substr(1);
}
inline std::string events_of(int file) {
  pollfd asked{file, POLLIN | POLLOUT | POLLRDHUP, 0};
  must(poll(&asked, 1, 0));
  return event_names(asked.revents);
}
inline void await(int file, short event = POLLIN, const char* caller = __builtin_FUNCTION()) {
  pollfd asked{file, event, 0};
  if (poll(&asked, 1, kPatience_ms) != 1) {
    say(caller, "FAILED to see " + event_names(event));
  }
}

inline std::string text_of(const char* bytes, long count) {
  if (count < 0) {
    return error_name(errno);
  }
  std::string text = "'";
  for (long i = 0; i < count; ++i) {
    text += bytes[i] == '\0' ? '.' : bytes[i];
  }
  return text + "'";
}
inline long put(int file, const std::string& text) { return write(file, text.data(), text.size()); }
inline std::string take(int file, std::size_t most = 100) {
  std::string bytes(most, '?');
  return text_of(bytes.data(), read(file, bytes.data(), most));
}
inline std::string receive(int socket, int flags = 0, std::size_t most = 100) {
  std::string bytes(most, '?');
  return text_of(bytes.data(), recv(socket, bytes.data(), most, flags));
}
inline int unread_bytes(int file) {
  int count = 0;
  return ioctl(file, FIONREAD, &count) < 0 ? -1 : count;
}
// This writes until nothing fits, returns how much did, and leaves the file non-blocking.
inline long fill_up(int file) {
  must(fcntl(file, F_SETFL, O_NONBLOCK));
  const std::string block(65536, 'x');
  long total = 0;
  for (long sent = 0; (sent = put(file, block)) > 0;) {
    total += sent;
  }
  return total;
}
// This reads until the end or an error, and returns how much came.
inline long drain(int file) {
  char block[65536];
  long total = 0;
  for (long got = 0; (got = read(file, block, sizeof block)) > 0;) {
    total += got;
  }
  return total;
}

inline int file_with(const char* name, const std::string& text) {
  const int file = must(open(name, O_RDWR | O_CREAT | O_TRUNC, 0600));
  must(pwrite(file, text.data(), text.size(), 0));
  return file;
}
inline std::string content_of(int file) {
  char bytes[100];
  return text_of(bytes, pread(file, bytes, sizeof bytes, 0));
}
inline struct stat status_of(int file) {
  struct stat status{};
  must(fstat(file, &status));
  return status;
}

template <class Value>
int set_option(int socket, int name, Value value, int level = SOL_SOCKET) {
  return setsockopt(socket, level, name, &value, sizeof value);
}
inline int option_of(int socket, int name, int level = SOL_SOCKET) {
  int value = 0;
  socklen_t size = sizeof value;
  return getsockopt(socket, level, name, &value, &size) < 0 ? -1 : value;
}

struct Address {
  sockaddr* raw() { return reinterpret_cast<sockaddr*>(&bytes); }
  bool operator==(const Address& other) const {
    return size == other.size && std::memcmp(&bytes, &other.bytes, size) == 0;
  }

  sockaddr_storage bytes{};
  socklen_t size = sizeof bytes;
};
inline Address address_of(int socket) {
  Address address;
  must(getsockname(socket, address.raw(), &address.size));
  return address;
}
inline int bind_to(int socket, Address to) { return bind(socket, to.raw(), to.size); }
inline int connect_to(int socket, Address to) { return connect(socket, to.raw(), to.size); }
inline int accept_from(int listener) { return accept(listener, nullptr, nullptr); }
inline int tcp_socket(int flags = 0) { return socket(AF_INET, SOCK_STREAM | flags, 0); }
inline int on_loopback(int socket) {
  const sockaddr_in any_port{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  must(bind(socket, reinterpret_cast<const sockaddr*>(&any_port), sizeof any_port));
  return socket;
}
inline int tcp_listener(int backlog = 8) {
  const int listener = on_loopback(tcp_socket());
  must(listen(listener, backlog));
  return listener;
}
inline int caller_of(int listener) {
  const int caller = tcp_socket();
  must(connect_to(caller, address_of(listener)));
  return caller;
}

// Of a pipe, `near` is the end that reads. Of a TCP connection, it is the accepted end.
struct Ends {
  int near;
  int far;
};
inline Ends tcp_ends() {
  const int listener = tcp_listener();
  const int caller = caller_of(listener);
  const Ends ends{must(accept_from(listener)), caller};
  close(listener);
  return ends;
}
inline Ends local_ends(int type = SOCK_STREAM) {
  int ends[2]{};
  must(socketpair(AF_UNIX, type, 0, ends));
  return {ends[0], ends[1]};
}
inline Ends pipe_ends(int flags = 0) {
  int ends[2]{};
  must(pipe2(ends, flags));
  return {ends[0], ends[1]};
}

inline sigset_t only(int signal) {
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, signal);
  return set;
}
inline void mask(int how, int signal) {
  const sigset_t set = only(signal);
  pthread_sigmask(how, &set, nullptr);
}
inline void handle(int signal, int flags, void (*handler)(int, siginfo_t*, void*)) {
  struct sigaction action{};
  action.sa_sigaction = handler;
  action.sa_flags = flags | SA_SIGINFO;
  must(sigaction(signal, &action, nullptr));
}
inline siginfo_t await_signal(int signal) {
  const sigset_t set = only(signal);
  const timespec patience{kPatience_ms / 1000, 0};
  siginfo_t info{};
  must(sigtimedwait(&set, &info, &patience));
  return info;
}

}  // namespace facts
