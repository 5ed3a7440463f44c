// The jobs that the staff of a scene can have (drill.h).
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace lottery {

enum class DrillKind : std::uint8_t {
  none,
  refunds,        // both clerks refund each confirmed purchase
  restore,        // they settle what a restore has lost, in opposite ways, and confirm it
  old_records,    // the bank or provider has a payment before the first start of the ledger
  many_restores,  // one clerk confirms one restore after the other
  contract,       // nobody is a clerk: provider_contract.h tries the provider's client
};

inline constexpr std::array<std::string_view, 6> kDrillNames{
    "none", "refunds", "restore", "old_records", "many_restores", "contract"};

}  // namespace lottery
