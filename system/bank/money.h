// Amounts as people read them.
#pragma once

#include <cstdint>
#include <cstdlib>
#include <string>

namespace bank {

// "12.05" for 1205 hundredths of the currency, in which all amounts are counted.
inline std::string money(std::int64_t amount) {
  const std::string cents = std::to_string(std::abs(amount % 100));
  return (amount < 0 ? "-" : "") + std::to_string(std::abs(amount / 100)) +
         (cents.size() == 1 ? ".0" : ".") + cents;
}

}  // namespace bank
