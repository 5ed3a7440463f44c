// These are facts of dup(2), fcntl(2), pipe(7) and getrlimit(2). A pipe's capacity is left out,
// because it depends on what else the user runs.
#include <sys/resource.h>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

void small_numbers() {
  say("first descriptor", tcp_socket());
  say("second descriptor", open("/dev/null", O_RDONLY));
  close(3);
  say("closed twice", close(3));
  say("the lowest is used again", dup(4));
  say("F_DUPFD", fcntl(4, F_DUPFD, 40));
  close(0);
  say("descriptor 0 is used again", tcp_socket());
}

void duplicates() {
  const int file = file_with("shared", "abcdef");
  const int copy = fcntl(file, F_DUPFD_CLOEXEC, 0);
  take(file, 2);
  say("a copy shares the position", take(copy, 2));
  fcntl(file, F_SETFL, O_NONBLOCK);
  say_whether("a copy shares the flags", (fcntl(copy, F_GETFL) & O_NONBLOCK) != 0);
  say("dup2 to itself keeps FD_CLOEXEC", fcntl(dup2(copy, copy), F_GETFD));
  say("dup2 clears FD_CLOEXEC", fcntl(dup2(copy, 50), F_GETFD));
  say("dup3 to itself", dup3(copy, copy, 0));
  say("dup2 of a closed one", dup2(99, copy));
  say("its target stays open", take(copy));
  const auto [near, far] = tcp_ends();
  const int last = dup(far);
  close(far);
  nap();
  say("a copy keeps a connection", receive(near, MSG_DONTWAIT));
  dup2(file, last);
  say("dup2 closes its target", take(near));
}

void descriptors_used_up() {
  const int listener = tcp_listener();
  put(caller_of(listener), "patient");
  rlimit before{};
  getrlimit(RLIMIT_NOFILE, &before);
  say_whether("descriptors fit the limit", static_cast<rlim_t>(listener) < before.rlim_cur);
  const rlimit few{32, before.rlim_max};
  must(setrlimit(RLIMIT_NOFILE, &few));
  say("sysconf tells the limit", sysconf(_SC_OPEN_MAX));
  while (dup(listener) >= 0) {
  }
  say_error("used up, dup", errno);
  say("used up, socket", tcp_socket());
  say("used up, open", open("never", O_CREAT | O_RDWR, 0600));
  say("used up, the file", access("never", F_OK));
  say("used up, dup2 beyond", dup2(listener, 32));
  say("used up, accept", accept_from(listener));
  close(31);
  int ends[2];
  say("one left, pipe", pipe(ends));
  say("one left, the caller has waited", take(accept_from(listener)));
  must(setrlimit(RLIMIT_NOFILE, &before));
}

void pipe_basics() {
  const auto [near, far] = pipe_ends(O_NONBLOCK);
  say("pipe, empty", take(near));
  say("pipe, read at the wrong end", take(far));
  say("pipe, lseek", lseek(near, 0, SEEK_SET));
  say("pipe, recv", receive(near));
  say("pipe, fsync", fsync(far));
  say_whether("pipe, kind", S_ISFIFO(status_of(near).st_mode));
  say_whether("two pipes have two inodes",
              status_of(near).st_ino != status_of(pipe_ends().near).st_ino);
  put(far, "abc");
  say("pipe, FIONREAD", unread_bytes(near));
  close(far);
  say("pipe without writer, events", events_of(near));
  say("pipe without writer, read", take(near));
  say("pipe at its end, events", events_of(near));
}

void partial_pipe_writes() {
  const auto [near, far] = pipe_ends(O_NONBLOCK);
  say_whether("pipe, a long write fills it",
              put(far, std::string(1 << 20, 'x')) == fcntl(far, F_GETPIPE_SZ));
  say("full pipe, events", events_of(far));
  take(near, 100);
  say("full pipe, a short write is atomic", put(far, std::string(200, 'x')));
  drain(near);
  say("F_SETPIPE_SZ", fcntl(far, F_SETPIPE_SZ, 4096));
  close(near);
  say("pipe without reader, events", events_of(far));
  say("pipe without reader, write", put(far, "x"));
}

void blocking_pipe_writes() {
  const std::string much(1 << 20, 'x');
  const Ends read_on = pipe_ends();
  const Ends left = pipe_ends();
  auto reader = soon([=] { drain(read_on.near); });
  say("a blocking write is whole", put(read_on.far, much));
  close(read_on.far);
  reader = soon([=] {
    await(left.near);
    close(left.near);
  });
  const long sent = put(left.far, much);
  say_whether("it is partial if the reader leaves", sent > 0 && sent < std::ssize(much));
}

void simple_devices() {
  const int null = open("/dev/null", O_RDWR);
  say("/dev/null, read", take(null));
  say("/dev/null, write", put(null, "abc"));
  say("/dev/null, pwrite", pwrite(null, "abc", 3, 0));
  say("/dev/null, lseek", lseek(null, 0, SEEK_SET));
  say("/dev/null, isatty", isatty(null));
  say("/dev/zero", take(open("/dev/zero", O_RDONLY), 3));
  say("socket, isatty", isatty(tcp_socket()));
}

}  // namespace

void tell_descriptors() {
  small_numbers();
  duplicates();
  descriptors_used_up();
  pipe_basics();
  partial_pipe_writes();
  blocking_pipe_writes();
  simple_devices();
}

}  // namespace facts
