// Isolation levels. Each forbids all that the one before it does.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

namespace linearizability {

enum class Level : std::uint8_t {
  read_committed,
  snapshot_isolation,
  serializable,
  strict_serializable,  // for single operations, that is linearizable
};

inline constexpr std::array<std::string_view, 4> kLevelNames{"read-committed", "snapshot-isolation",
                                                             "serializable", "strict-serializable"};

inline std::string_view name_of(Level level) {
  return kLevelNames.at(static_cast<std::size_t>(level));
}

// REQUIRES: it is one of kLevelNames.
inline Level level_named(std::string_view name) {
  return static_cast<Level>(std::ranges::find(kLevelNames, name) - kLevelNames.begin());
}

}  // namespace linearizability
