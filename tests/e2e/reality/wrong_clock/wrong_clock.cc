// To be loaded before a program (LD_PRELOAD): its wall clock is wrong by as many seconds as the
// file WRONG_CLOCK says in its first four bytes, which may change while the program runs. Without
// such a file it is right.
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <ctime>

namespace {

const volatile std::int32_t* open_error() {
  const char* const path = std::getenv("WRONG_CLOCK");
  const int file = path == nullptr ? -1 : ::open(path, O_RDONLY | O_CLOEXEC);
  if (file < 0) {
    return nullptr;
  }
  void* const bytes = ::mmap(nullptr, sizeof(std::int32_t), PROT_READ, MAP_SHARED, file, 0);
  ::close(file);
  return bytes == MAP_FAILED ? nullptr : static_cast<const volatile std::int32_t*>(bytes);
}

}  // namespace

extern "C" int clock_gettime(clockid_t clock, timespec* time) noexcept {
  using Function = int (*)(clockid_t, timespec*);
  static const auto right = reinterpret_cast<Function>(::dlsym(RTLD_NEXT, "clock_gettime"));
  static const volatile std::int32_t* const error_s = open_error();
  const int code = right(clock, time);
  if (code == 0 && clock == CLOCK_REALTIME && error_s != nullptr) {
    time->tv_sec += *error_s;
  }
  return code;
}
