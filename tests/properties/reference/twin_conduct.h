// Random commands about limits, breaks, blocks and corrections for the twin test (twin_commands.h
// has the others).
#pragma once

#include <array>
#include <string>

#include "system/lottery/protocol/messages.h"

namespace properties {

inline constexpr int kConductKinds = 10;

inline lottery::Command correction_command(int kind, const std::string& user, int b, int c) {
  const std::string reason = c % 19 == 0 ? "" : "because";
  const std::string movement = b % 29 == 0 ? "" : "txn_" + std::to_string(b % 4);
  if (kind == 0) {
    return lottery::CorrectBalance{c % 31 == 0 ? "" : user, movement, 50 * (c % 13 - 5), "sue",
                                   reason};
  }
  if (kind == 1) {
    return lottery::RecordStray{movement, std::array{"payout", "charge", "refund", "odd"}[c % 4],
                                "", "", 40 * (c % 7) - 1};
  }
  if (kind == 2) {
    return lottery::SettleStray{movement, c % 3 == 0 ? "" : user, "sue", reason};
  }
  return b % 3 == 0    ? lottery::Command(lottery::EndPayments{user})
         : b % 10 == 1 ? lottery::Command(lottery::MarkRestored{})
                       : lottery::ConfirmRestore{"sue", reason};
}

// Most of them allow something again, so that people still buy.
inline lottery::Command conduct_command(int kind, const std::string& user, const std::string& key,
                                        int b, int c) {
  const std::string reason = c % 19 == 0 ? "" : "because";
  if (kind >= 6) {
    return correction_command(kind - 6, user, b, c);
  }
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
