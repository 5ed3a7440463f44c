// The universe that `prove` strikes with every single fault.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "properties/engine/runs/system.h"
#include "properties/engine/search/proving.h"

namespace cli {

// What is not given stays as in the scenario.
struct UniverseBounds {
  std::string scenario = "tiny";
  std::optional<std::int64_t> buyers = {};
  std::optional<std::int64_t> tickets = {};
  std::optional<std::int64_t> keys = {};  // all cards of a buyer but the last are declined
  std::optional<bool> has_provider = {};
};

// Errors: faults::InputError.
runs::FaultSpace fault_space_of(const UniverseBounds& bounds, std::uint64_t seed);

}  // namespace cli
