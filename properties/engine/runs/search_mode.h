// The searches of a campaign.
#pragma once

#include <cstdint>

namespace fuzz {

enum class SearchMode : std::uint8_t {
  seeds,     // one after the other, without a Guide
  branches,  // from any time of any seed that has run
  guided,    // from rare features
  aimed,     // faults at each call site (search/aimed/rounds.h), then as `guided`
};

}  // namespace fuzz
