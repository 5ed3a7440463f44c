// What Antithesis's SDKs call in /usr/lib/libvoidstar.so. It needs no C library.
#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/uio.h>

#include <cstddef>
#include <cstdint>

#include "simnet/guests/kernel/stub/system_call.h"

using guests::kernel::address_of;
using guests::kernel::system_call;

extern "C" {

void fuzz_json_data(const char* message, std::size_t bytes) {
  const char* const path = "/run/drawproof/sdk.jsonl";  // guests::kAssertionsPath
  const iovec parts[] = {{const_cast<char*>(message), bytes}, {const_cast<char*>("\n"), 1}};
  const auto file =
      static_cast<unsigned long>(system_call(SYS_open, {address_of(path), O_WRONLY | O_CLOEXEC}));
  system_call(SYS_writev, {file, address_of(parts), 2});
  system_call(SYS_close, {file});
}

void fuzz_flush() {}

std::uint64_t fuzz_get_random() {
  std::uint64_t number = 0;
  system_call(SYS_getrandom, {address_of(&number), sizeof number});
  return number;
}

// Instrumented programs need these two. False: this place need not be reported again.
std::uint64_t init_coverage_module(std::size_t /*edges*/, const char* /*symbols*/) { return 0; }
bool notify_coverage(std::size_t /*edge*/) { return false; }

}  // extern "C"
