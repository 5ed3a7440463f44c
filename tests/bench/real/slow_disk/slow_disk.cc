// To be loaded before a program (LD_PRELOAD): counts what it syncs, and lets each sync take at
// least SLOW_DISK_MS milliseconds; -1 leaves them out, to write test data. When the program ends,
// two counts are written to the file SLOW_DISK_COUNT: of the lottery, and of its simulated bank.
#include <dlfcn.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <thread>

namespace {

std::atomic<long> synced{0};
std::atomic<long> by_bank{0};

bool is_of_bank(int file) {
  char path[4096];
  const std::string link = "/proc/self/fd/" + std::to_string(file);
  const ssize_t size = ::readlink(link.c_str(), path, sizeof path);
  return size > 0 && std::string_view(path, static_cast<std::size_t>(size)).find("/bank/") !=
                         std::string_view::npos;
}

std::chrono::milliseconds delay() {
  static const char* const text = std::getenv("SLOW_DISK_MS");
  return std::chrono::milliseconds(text == nullptr ? 0 : std::atol(text));
}

int sync_with(const char* name, int file) {
  if (delay().count() < 0) {
    return 0;
  }
  ++(is_of_bank(file) ? by_bank : synced);
  std::this_thread::sleep_for(delay());
  return reinterpret_cast<int (*)(int)>(::dlsym(RTLD_NEXT, name))(file);
}

struct AtEnd {
  ~AtEnd() {
    const char* const path = std::getenv("SLOW_DISK_COUNT");
    if (std::FILE* const file = path == nullptr ? nullptr : std::fopen(path, "w")) {
      std::fprintf(file, "%ld %ld\n", synced.load(), by_bank.load());
      std::fclose(file);
    }
  }
} at_end;

}  // namespace

extern "C" int fdatasync(int file) { return sync_with("fdatasync", file); }
extern "C" int fsync(int file) { return sync_with("fsync", file); }
