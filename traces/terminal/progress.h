// Shows the progress of long work on standard error. On a terminal it is one line that is rewritten
// in place; elsewhere a new line is printed every 10 seconds.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

namespace terminal {

// The text of the line. Work that is shown has not ended, so it never says 100 %: when `total` is
// used up, such as the time in which runs are started, it says "finishing" in place of an ETA.
// Without a `total` it begins with the time so far.
std::string progress_text(std::uint64_t done, std::uint64_t total, const std::string& detail,
                          double elapsed_s);

class ProgressLine {
 public:
  // `quiet`: print nothing, for --json.
  explicit ProgressLine(bool quiet);
  ~ProgressLine() { clear(); }

  // `done` and `total` may have any unit, but the same one. `detail` is printed after the
  // percentage.
  void show(std::uint64_t done, std::uint64_t total, const std::string& detail);
  // Says what has begun. This is printed at once, with `done` of `total` as for show().
  void announce(std::uint64_t done, std::uint64_t total, const std::string& detail);
  void clear();
  double elapsed_s() const;

 private:
  using Clock = std::chrono::steady_clock;

  const bool quiet_;
  const bool terminal_;
  const Clock::time_point start_;
  Clock::time_point last_;
  bool shown_ = false;
};

}  // namespace terminal
