// Small programs for what only shows across crashes, hosts and seeds.
//
// usage: situations WHAT [-p PORT]
#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <sys/mman.h>
#include <unistd.h>

#include <condition_variable>
#include <cstdio>
#include <cstring>
#include <map>
#include <mutex>
#include <string>
#include <thread>

namespace {

// Port 7000 of the first host.
const sockaddr_in kFirstHost{AF_INET, htons(7000), {inet_addr("10.0.0.1")}, {}};
const auto* const kServer = reinterpret_cast<const sockaddr*>(&kFirstHost);

void set(int socket, int level, int name, int value) {
  setsockopt(socket, level, name, &value, sizeof value);
}

int accepted(bool reuses) {
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  set(listener, SOL_SOCKET, SO_REUSEADDR, reuses ? 1 : 0);
  if (bind(listener, kServer, sizeof kFirstHost) != 0 || listen(listener, 8) != 0) {
    std::puts(strerrorname_np(errno));
    std::exit(1);
  }
  return accept(listener, nullptr, nullptr);
}

int connected() {
  usleep(100'000);
  const int server = socket(AF_INET, SOCK_STREAM, 0);
  return connect(server, kServer, sizeof kFirstHost) == 0 ? server : -1;
}

void tell_end(int server) {
  char byte = 0;
  std::puts(read(server, &byte, 1) == 0 ? "end" : strerrorname_np(errno));
}

void keep_alive() {
  const int server = connected();
  set(server, SOL_SOCKET, SO_KEEPALIVE, 1);
  for (const int name : {TCP_KEEPIDLE, TCP_KEEPINTVL, TCP_KEEPCNT}) {
    set(server, IPPROTO_TCP, name, 2);
  }
  tell_end(server);
}

void bounce(int peer) {
  for (char byte = 0; write(peer, &byte, 1) == 1 && read(peer, &byte, 1) == 1;) {
    std::puts("bounced");
  }
}

// Prints what the last start has left.
void store(int flags, bool syncs_folder) {
  char found[5] = {};
  std::puts(read(open("/note", O_RDONLY), found, 4) < 0 ? "no file"
            : std::strcmp(found, "kept") == 0           ? found
                                                        : "no content");
  if (write(open("/note", O_WRONLY | O_CREAT | flags, 0600), "kept", 4) == 4 && syncs_folder) {
    fsync(open("/", O_RDONLY));
  }
}

void count_in_mapping() {
  const int file = open("/count", O_RDWR | O_CREAT, 0600);
  if (ftruncate(file, sizeof(int)) == 0) {
    std::printf("%d\n", ++*static_cast<int*>(mmap(nullptr, sizeof(int), PROT_READ | PROT_WRITE,
                                                  MAP_SHARED, file, 0)));
  }
}

// The planted race: the lock is given up between reading and writing, and no thread ever waits.
void race() {
  std::mutex lock;
  int sum = 0;
  const auto add = [&] {
    for (int i = 0; i < 10; ++i) {
      lock.lock();
      const int seen = sum;
      lock.unlock();
      const std::lock_guard held(lock);
      sum = seen + 1;
    }
  };
  std::thread other(add);
  add();
  other.join();
  std::puts(sum == 20 ? "right" : "lost an update");
}

[[gnu::noinline]] void take_both(std::mutex* first, std::mutex* second) {
  const std::lock_guard one(*first);
  sleep(1);
  const std::lock_guard other(*second);
}

void deadlock() {
  std::mutex a, b;
  const std::jthread other(take_both, &a, &b);
  take_both(&b, &a);
}

void workers() {
  std::mutex lock;
  std::condition_variable more;
  for (int i = 0; i < 8; ++i) {
    std::thread([&] {
      for (std::unique_lock held(lock);; std::puts("worked")) {
        more.wait(held);
      }
    }).detach();
  }
  for (;; more.notify_all()) {
    sleep(1);
  }
}

void spin() {
  for (timespec now{};;) {
    clock_gettime(CLOCK_MONOTONIC, &now);
  }
}

void write_for_ever(int to, int times) {
  for (;; sleep(1)) {
    for (int i = 0; i < times && write(to, "x", 1) == 1; ++i) {
    }
  }
}

}  // namespace

int main(int count, char** arguments) {
  const std::map<std::string, void (*)()> all{
      {"idle", [] {}},
      {"listen", [] { accepted(true); }},
      {"listen-alone", [] { accepted(false); }},
      {"read", [] { tell_end(connected()); }},
      {"ask",
       [] {
         const int server = connected();
         tell_end(write(server, "?", 1) == 1 ? server : -1);
       }},
      {"write", [] { write_for_ever(connected(), 1); }},
      {"discard", [] { write_for_ever(open("/dev/null", O_WRONLY), 1000); }},
      {"keep-alive", keep_alive},
      {"ping", [] { bounce(connected()); }},
      {"pong", [] { bounce(accepted(true)); }},
      {"sync-file", [] { store(O_DSYNC, false); }},
      {"sync-folder", [] { store(0, true); }},
      {"sync-both", [] { store(O_DSYNC, true); }},
      {"mapping", count_in_mapping},
      {"race", race},
      {"deadlock", deadlock},
      {"workers", workers},
      {"spin", spin}};
  const auto chosen = all.at(arguments[1]);
  if (count > 2 && getopt(count, arguments, "p:") == 'p') {
    std::printf("port %s\n", optarg);
  }
  chosen();
  pause();
}
