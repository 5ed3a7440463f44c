// Reads and writes the words of command lines.
#pragma once

#include <cstdint>
#include <string>

namespace commands {

struct SeedRange {
  std::uint64_t first = 1;
  std::uint64_t last = 1;
  std::uint64_t count() const { return last - first + 1; }
};

// Quotes a text so that a POSIX shell reads it as one word.
std::string quoted(const std::string& text);

// One of `count` parts of some work.
struct Shard {
  std::uint64_t index = 0;
  std::uint64_t count = 1;
};
// "i/n" with i from 0 to n - 1. Errors: faults::InputError naming `option`.
Shard parse_shard(const std::string& text, const std::string& option);

// "A..B" with A <= B. Errors: faults::InputError naming `option`.
SeedRange parse_range(const std::string& text, const std::string& option);

// CLI11 would wrap negative numbers and clamp large ones. Errors: faults::InputError.
std::uint64_t natural(const std::string& text, const std::string& option, std::uint64_t low = 0,
                      std::uint64_t high = UINT64_MAX);

// "DIR/NAME.small.json" for "DIR/NAME.json".
std::string small_file(const std::string& file);

}  // namespace commands
