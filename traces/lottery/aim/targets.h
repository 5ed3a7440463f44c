// What the aimed search may strike in a universe.
#pragma once

#include <cstdint>

#include "properties/engine/observed/targets.h"
#include "properties/lottery/universe/scenario.h"

namespace cli {

enum class Sites : std::uint8_t {
  all,       // those that move or record money come first
  of_money,  // only those
  of_banks,  // only the calls to the bank and the provider
};

// REQUIRES: the scenario is not mixed.
aim::Targets targets_of(const properties::Scenario& scenario, Sites sites);

}  // namespace cli
