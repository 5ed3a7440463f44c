// What an audit finds in the books about restores and corrections by staff.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "system/store/database.h"

namespace properties {

struct Corrected {
  bool awaits_confirmation = false;  // of a restore; until then nothing is paid out
  // Payouts that were made and that no balance was debited for, as "w12.0 of 2.00".
  std::vector<std::string> unbooked_payouts;
  std::int64_t settled = 0;      // movements that fitted no payment
  std::int64_t corrections = 0;  // of balances
};

Corrected read_corrected(store::Database& books);

}  // namespace properties
