// Figures in the sentences that operators read.
#pragma once

#include <array>
#include <cstdint>
#include <ctime>
#include <string>

namespace serve {

// Such as "1 payment" or "2 payments".
inline std::string counted(std::int64_t count, const std::string& what) {
  return std::to_string(count) + " " + what + (count == 1 ? "" : "s");
}

// Such as "2031-04-05 06:07:08 UTC".
inline std::string utc_time(std::int64_t unix_us) {
  const std::time_t seconds = unix_us / 1'000'000;
  std::tm parts{};
  std::array<char, 64> text{};
  ::gmtime_r(&seconds, &parts);
  return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M:%S UTC", &parts)};
}

}  // namespace serve
