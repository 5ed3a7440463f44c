// Looks at the real machine as closely as a guest can, and prints what it finds.
//
// usage: prober entropy
//        prober clocks plain|cpuid  reads a clock in a loop, with or without CPUID in it
//        prober escape FILE PORT   changes the file, and calls the port of this machine
//        prober damage             overwrites what its stub shares with the simulator
#include <arpa/inet.h>
#include <fcntl.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <string>
#include <string_view>

namespace {

void tell_entropy() {
  int on_stack = 0;
  std::printf("addresses %p %p %p %p\n", static_cast<void*>(&on_stack), std::malloc(1),
              mmap(nullptr, 1, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0),
              reinterpret_cast<void*>(&tell_entropy));
  std::printf("random %lx\n", *reinterpret_cast<const unsigned long*>(getauxval(AT_RANDOM)));
  std::printf("id %d\n", getpid());
  std::printf("wall %ld\n", std::chrono::system_clock::now().time_since_epoch().count());
  std::printf("steady %ld\n", std::chrono::steady_clock::now().time_since_epoch().count());
#ifdef __x86_64__
  unsigned processor = 0;
  const unsigned long long first = __builtin_ia32_rdtsc();
  const unsigned long long second = __builtin_ia32_rdtscp(&processor);
  std::printf("counter %llu %llu %u\n", first, second - first, processor);
#endif
}

void tell_time_of_readings([[maybe_unused]] bool asks_processor) {
  for (int reading = 0; reading < 2000; ++reading) {
    static_cast<void>(std::chrono::steady_clock::now());
#ifdef __x86_64__
    if (asks_processor && reading % 20 == 0) {
      unsigned leaf = 0;
      asm volatile("cpuid" : "+a"(leaf) : : "ebx", "ecx", "edx");
    }
#endif
  }
  std::printf("%ld %ld\n", std::clock(),
              std::chrono::steady_clock::now().time_since_epoch().count());
}

void escape(const char* path, const char* port) {
  const int file = open(path, O_RDONLY);
  void* const shared = mmap(nullptr, 1, PROT_READ, MAP_SHARED, file, 0);
  if (mprotect(shared, 1, PROT_READ | PROT_WRITE) == 0) {
    *static_cast<char*>(shared) = '!';
  }
  const std::string own = "/proc/self/fd/" + std::to_string(file);
  const std::string beside = path + std::string(".new");
  std::printf("write %zd\n", write(open(own.c_str(), O_WRONLY | O_TRUNC), "changed", 7));
  std::printf("link %d\n", link(path, beside.c_str()));
  std::printf("unlink %d\n", unlink(path));
  const sockaddr_in to{
      AF_INET, htons(static_cast<std::uint16_t>(std::atoi(port))), {htonl(INADDR_LOOPBACK)}, {}};
  const int result =
      connect(socket(AF_INET, SOCK_STREAM, 0), reinterpret_cast<const sockaddr*>(&to), sizeof to);
  std::printf("connect %s\n", result == 0 ? "works" : strerrorname_np(errno));
}

}  // namespace

int main(int, char** arguments) {
  const std::string_view what = arguments[1];
  if (what == "entropy") {
    tell_entropy();
  } else if (what == "clocks") {
    tell_time_of_readings(std::string_view(arguments[2]) == "cpuid");
  } else if (what == "escape") {
    escape(arguments[2], arguments[3]);
  } else if (what == "damage") {
    std::memset(reinterpret_cast<void*>(0x7000'0010'0008), 0xff, 200'000);
    std::puts("damaged");
    std::abort();
  }
}
