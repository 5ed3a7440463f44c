// These are facts that runtimes and the entry scripts of container images rely on: descriptors with
// O_PATH, readings of clocks, timers on processor time, spin loops, TCP_INFO, and the list of
// interfaces.
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/tcp.h>
#include <sys/mman.h>
#include <sys/time.h>

#include "tests/simnet/facts/facts.h"

namespace facts {
namespace {

void path_descriptors() {
  must(put(must(creat("plain", 0600)), "text"));
  const int file = must(open("plain", O_PATH | O_RDWR | O_TRUNC));
  const int folder = must(open(".", O_PATH));
  say("fsync of a folder with O_PATH", fsync(folder));
  say("fdatasync with O_PATH", fdatasync(file));
  say("read with O_PATH", take(file));
  say("fchmod with O_PATH", fchmod(file, 0644));
  say_whether("mmap with O_PATH fails",
              mmap(nullptr, 1, PROT_READ, MAP_PRIVATE, file, 0) == MAP_FAILED);
  say("O_PATH truncates nothing", take(must(openat(folder, "plain", O_RDONLY))));
  say("O_PATH creates nothing", open("new", O_PATH | O_CREAT, 0600));
}

void names_with_a_slash() {
  say("renaming a file to a name with a slash", rename("plain", "other/"));
  say("a link with a slash", link("plain", "other/"));
  say("a symbolic link with a slash", symlink("plain", "other/"));
  say("a pipe with a slash", mkfifo("other/", 0600));
  must(mkdir("folder/", 0700));
  say("renaming a folder to a name with a slash", rename("folder", "other/"));
}

void newer_calls_for_files() {
  struct statx status{};
  say("statx", statx(AT_FDCWD, "plain", 0, STATX_BASIC_STATS, &status));
  say_whether("it tells size and mode",
              status.stx_size == 4 && status.stx_mode == (S_IFREG | 0600));
  must(statx(AT_FDCWD, "/dev/null", 0, STATX_BASIC_STATS, &status));
  say("the number of /dev/null",
      std::to_string(status.stx_rdev_major) + ":" + std::to_string(status.stx_rdev_minor));
  const int from = must(open("plain", O_RDONLY));
  const int to = must(creat("copy", 0600));
  off_t offset = 1;
  say("copy_file_range from an offset", copy_file_range(from, &offset, to, nullptr, 2, 0));
  say("the offset then", offset);
  say("copy_file_range to the end", copy_file_range(from, nullptr, to, nullptr, 100, 0));
  say("the copy", take(must(open("copy", O_RDONLY))));
}

void readings_of_clocks() {
  bool rises = true;
  for (long before_ns = now_ns(), i = 0; i < 5000; ++i) {
    const long next_ns = now_ns();
    rises = rises && next_ns > before_ns;
    before_ns = next_ns;
    if (i % 100 == 0) {
      usleep(1);
      rises = rises && now_ns() >= before_ns + 1000;
    }
  }
  say_whether("each reading of a clock is later than the one before", rises);
}

volatile sig_atomic_t rung_signal = 0;

void timers_on_processor_time() {
  for (const int signal : {SIGPROF, SIGVTALRM}) {
    std::signal(signal, [](int number) { rung_signal = number; });
  }
  for (const int which : {ITIMER_PROF, ITIMER_VIRTUAL}) {
    rung_signal = 0;
    itimerval setting{{}, {0, 50'000}};
    must(setitimer(which, &setting, nullptr));
    usleep(60'000);
    say("the signal of a timer on processor time after a sleep", rung_signal);
    while (rung_signal == 0) {
      now_ns();
    }
    say("after work", rung_signal);
  }
}

void spinning_on_memory() {
  std::atomic<int> turn = 0;
  const std::jthread other = soon([&] {
    turn = 1;
    while (turn != 2) {
      for (int i = 0; i < 30; ++i) {
        std::atomic_signal_fence(std::memory_order_seq_cst);  // keeps the loop
      }
    }
    turn = 3;
  });
  while (turn != 1) {
  }
  turn = 2;
  while (turn != 3) {
  }
  say("threads that spin on an atomic", "take turns");
}

tcp_info information_of(int socket) {
  tcp_info information{};
  socklen_t size = sizeof information;
  must(getsockopt(socket, IPPROTO_TCP, TCP_INFO, &information, &size));
  return information;
}

void information_of_tcp() {
  sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  auto* const any_address = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof address;
  const int listener = must(socket(AF_INET, SOCK_STREAM, 0));
  const int caller = must(socket(AF_INET, SOCK_STREAM, 0));
  say("the state of a new socket", information_of(caller).tcpi_state);
  must(bind(listener, any_address, size));
  must(listen(listener, 7));
  must(getsockname(listener, any_address, &size));
  must(connect(caller, any_address, size));
  await(listener);
  say("of a listener", information_of(listener).tcpi_state);
  say("its queue", information_of(listener).tcpi_unacked);
  say("its backlog", information_of(listener).tcpi_sacked);
  say("of a connection", information_of(caller).tcpi_state);
  close(must(accept(listener, nullptr, nullptr)));
  await(caller);
  say("after the peer has closed", information_of(caller).tcpi_state);
  for (const auto& [name, most] :
       {std::pair(TCP_KEEPIDLE, 32'767), {TCP_KEEPINTVL, 32'767}, {TCP_KEEPCNT, 127}}) {
    for (const int value : {most, most + 1}) {
      say("a keep-alive option", setsockopt(caller, IPPROTO_TCP, name, &value, sizeof value));
    }
  }
}

void listing_interfaces() {
  ifaddrs* all = nullptr;
  say("getifaddrs", getifaddrs(&all));
  for (const ifaddrs* each = all; each != nullptr; each = each->ifa_next) {
    const auto text = [](const sockaddr* address) {
      return std::string(inet_ntoa(reinterpret_cast<const sockaddr_in*>(address)->sin_addr));
    };
    if (each->ifa_addr != nullptr && each->ifa_addr->sa_family == AF_INET &&
        text(each->ifa_addr) == "127.0.0.1") {
      say(each->ifa_name, text(each->ifa_netmask));
      say_whether("it is the loopback", (each->ifa_flags & IFF_LOOPBACK) != 0);
    }
  }
  freeifaddrs(all);
}

}  // namespace

void tell_system() {
  path_descriptors();
  names_with_a_slash();
  newer_calls_for_files();
  readings_of_clocks();
  timers_on_processor_time();
  spinning_on_memory();
  information_of_tcp();
  listing_interfaces();
}

}  // namespace facts
