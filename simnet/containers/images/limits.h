// What an image may have at most. One that is past a limit is refused as soon as that shows.
#pragma once

#include <cstddef>
#include <cstdint>

namespace images {

struct Limits {
  // Each for all layers together, with the files that later layers remove.
  std::uint64_t unpacked_bytes = std::uint64_t{16} << 30U;
  std::size_t files = 2'000'000;
  std::size_t layers = 256;
};

inline constexpr std::size_t kLargestDocument_bytes = 4 << 20;  // a manifest or a configuration

}  // namespace images
