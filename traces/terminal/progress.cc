#include "traces/terminal/progress.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "system/text/text.h"

namespace terminal {

std::string progress_text(std::uint64_t done, std::uint64_t total, const std::string& detail,
                          double elapsed_s) {
  if (total != 0 && done >= total) {
    return " 99 %  " + detail + "  finishing";
  }
  if (total == 0) {
    return fmt::format("{:3.0f} s  {}", elapsed_s, detail);
  }
  const double share = static_cast<double>(done) / static_cast<double>(total);
  const std::string eta =
      share > 0 ? fmt::format("{:.0f} s", elapsed_s * (1 - share) / share) : "unknown";
  return fmt::format("{:3.0f} %  {}  ETA {}", std::min(99.0, share * 100), detail, eta);
}

ProgressLine::ProgressLine(bool quiet)
    : quiet_(quiet), terminal_(isatty(STDERR_FILENO) == 1), start_(Clock::now()), last_(start_) {}

double ProgressLine::elapsed_s() const {
  return std::chrono::duration<double>(Clock::now() - start_).count();
}

void ProgressLine::show(std::uint64_t done, std::uint64_t total, const std::string& detail) {
  const auto interval = terminal_ ? std::chrono::milliseconds(100) : std::chrono::seconds(10);
  if (Clock::now() - last_ >= interval) {
    announce(done, total, detail);
  }
}

void ProgressLine::announce(std::uint64_t done, std::uint64_t total, const std::string& detail) {
  if (quiet_) {
    return;
  }
  last_ = Clock::now();
  shown_ = true;
  traces::say(stderr, "{}{}{}", terminal_ ? "\r\x1b[K" : "",
              progress_text(done, total, detail, elapsed_s()), terminal_ ? "" : "\n");
  std::fflush(stderr);
}

void ProgressLine::clear() {
  if (shown_ && terminal_) {
    traces::say(stderr, "\r\x1b[K");
    std::fflush(stderr);
  }
  shown_ = false;
}

}  // namespace terminal
