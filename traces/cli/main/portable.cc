// The functions that the portable program (portable.cmake) finds neither in a static library nor in
// glibc 2.35.
#include <unistd.h>
#include <xxhash.h>

#include <cstdint>
#include <cstdlib>

// Debian's static libstdc++ calls it, and glibc has it only since 2.36.
extern "C" std::uint32_t arc4random() noexcept {
  std::uint32_t number = 0;
  if (::getentropy(&number, sizeof number) != 0) {
    std::abort();
  }
  return number;
}

// Only the shared library chooses the widest vectors. The hash is the same.
// NOLINTNEXTLINE(readability-identifier-naming)
extern "C" XXH64_hash_t XXH3_64bits_dispatch(const void* bytes, std::size_t size) {
  return XXH3_64bits(bytes, size);
}
