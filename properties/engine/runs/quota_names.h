// A quota that a program declares while it runs is recorded as a probe whose name has a prefix.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace fuzz {

inline constexpr std::string_view kQuotaPrefix = "expected: ";

inline std::string probe_for_quota(const std::string& situation) {
  return std::string(kQuotaPrefix) + situation;
}

// Null: it is an ordinary probe.
inline std::optional<std::string> quota_in(const std::string& probe) {
  return probe.starts_with(kQuotaPrefix) ? std::optional(probe.substr(kQuotaPrefix.size()))
                                         : std::nullopt;
}

}  // namespace fuzz
