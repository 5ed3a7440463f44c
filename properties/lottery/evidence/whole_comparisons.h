// Decides at which entries a property compares the whole books, in addition to the rows that each
// entry concerns. It does so often in short runs, and in long ones so rarely that it takes a
// constant share of their time.
#pragma once

#include <cstdint>

namespace properties {

class WholeComparisons {
 public:
  // Up to this number of commands in the log, whole books are compared at every 64th entry.
  static constexpr std::int64_t kOftenUntil_commands = 4096;

  // `growth`: after that, the number of commands grows by this factor from one comparison to the
  // next.
  explicit WholeComparisons(std::int64_t growth) : growth_(growth) {}

  // Whether to compare at the entry `index`. `commands`: how many the log has up to and including
  // this entry. Call this once per entry.
  bool due(std::int64_t index, std::int64_t commands) {
    const bool due = index % kEvery == 0 &&
                     (commands <= kOftenUntil_commands || commands / growth_ >= last_commands_);
    last_commands_ = due ? commands : last_commands_;
    return due;
  }

 private:
  static constexpr std::int64_t kEvery = 64;

  const std::int64_t growth_;
  std::int64_t last_commands_ = 0;
};

}  // namespace properties
