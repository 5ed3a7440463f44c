// What is put on the players' balances, and what staff know of their share in it without asking the
// ledger.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "system/lottery/protocol/money.h"

namespace mishaps {

// Amounts, by the names below. A credit that a history lists twice counts once.
using Credits = std::map<std::string, std::int64_t>;

inline constexpr const char* kPrize = "the prize ";
inline constexpr const char* kRefund = "the refund of ";

// A history shows no id of a correction, so staff never give the same amount twice.
inline std::string correction_name(std::int64_t amount) {
  return "the correction of " + lottery::money(amount);
}

// The corrections and refunds to a balance that the ledger must have, and those that it may have.
// A backup has such a record too, and a restore goes back to it.
struct StaffCredits {
  using Credit = std::pair<std::int64_t, std::string>;  // player and name

  std::set<Credit> confirmed;  // the command has succeeded
  std::set<Credit> attempted;  // also those whose command has failed, or has had no answer
};

}  // namespace mishaps
