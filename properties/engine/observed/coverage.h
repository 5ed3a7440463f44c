// How far an aimed search has come, and how reports show that.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "properties/engine/trace/blind_spot.h"

namespace aim {

struct Coverage {
  std::uint64_t sites = 0;
  std::uint64_t aims = 0;    // 0 although some were tried: it was not recorded
  std::uint64_t tried = 0;   // aims of which a fault has taken effect
  std::uint64_t shared = 0;  // of `tried`: only in runs with other aims, which may have hidden them
  std::uint64_t runs = 0;
  std::vector<std::string> left = {};   // the other aims in words, the most promising first
  traces::BlindSpots blind_spots = {};  // those of `left` that have had a run of their own
  // Only in small scenes: the aims at calls to the provider that need no earlier fault.
  struct AtProvider {
    std::uint64_t aims = 0;
    std::uint64_t tried = 0;
    std::uint64_t without_effect = 0;  // even in a run of their own
  };
  AtProvider at_provider = {};

  // A campaign's database has only the beginning of `left`.
  std::uint64_t untried() const { return aims >= tried ? aims - tried : left.size(); }
};

// "41 sites, 312 of 330 aimed faults tried"
std::string words_of(const Coverage& coverage);
// The rows of a summary.
std::string rows_of(const Coverage& coverage);
// How many aims were not tried, or not alone. Empty: there are none.
std::string words_of_untried(const Coverage& coverage);
// Without the blind spots.
faults::Json json_of(const Coverage& coverage);
// Errors: faults::Json::exception.
Coverage coverage_from(const faults::Json& json);

}  // namespace aim
