// Random commands about limits, breaks and blocks for the twin test (twin_commands.h has the
// others).
#pragma once

#include <array>
#include <string>

#include "system/lottery/protocol/messages.h"

namespace properties {

inline constexpr int kConductKinds = 6;

// Most of them allow something again, so that people still buy.
inline lottery::Command conduct_command(int kind, const std::string& user, const std::string& key,
                                        int b, int c) {
  const std::string reason = c % 19 == 0 ? "" : "because";
  if (kind < 3) {
    return lottery::SetLimit{user, key,
                             b % 23 == 0  ? "fun"
                             : b % 2 == 0 ? "losses"
                                          : "deposits",
                             std::array{1, 1, 7, 30, 2}[c % 5],
                             c % 7 == 0 ? lottery::kNoLimit : 4 * b - 30};
  }
  if (kind < 4) {
    return b % 8 == 0 ? lottery::Command(lottery::TakeBreak{user, key, c % 3})
                      : lottery::SetRule{"day_s", c % 9, "sue", reason};
  }
  if (kind < 5) {
    return lottery::MarkAccount{
        c % 31 == 0 ? "" : user, std::array{"blocked", "blocked", "verified", "role", "odd"}[b % 5],
        std::array{"no", "no", "no", "yes", "manager", "none"}[c % 6], "sue", reason};
  }
  return lottery::SetRule{b % 2 == 0 ? "sales_stopped" : "verified_only",
                          c % 8 == 0    ? 1
                          : c % 29 == 0 ? 2
                                        : 0,
                          "sue", reason};
}

}  // namespace properties
