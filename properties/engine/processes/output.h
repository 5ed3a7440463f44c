// Keeps the start and the end of the output of a process. The first lines of a crash name the
// error, the last ones its consequences; between them there may be any amount of text.
#pragma once

#include <string>
#include <string_view>

namespace fuzz {

class Output {
 public:
  static constexpr std::size_t kStart_bytes = 4 << 10;
  static constexpr std::size_t kEnd_bytes = 12 << 10;

  void add(std::string_view bytes);
  // If something was left out, a line in the middle says how much.
  std::string text() const;

 private:
  std::string start_;
  std::string end_;  // at most twice kEnd_bytes
  std::size_t dropped_bytes_ = 0;
};

}  // namespace fuzz
