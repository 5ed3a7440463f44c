// Finds who has got in the way of a request while one of its calls was delayed.
#pragma once

#include <cstdint>
#include <vector>

#include "simnet/calls/footprints.h"

namespace aim {

// Calls that touch data.
struct Rivals {
  std::vector<std::size_t> own;     // of the flow (flows.h) of the delayed call
  std::vector<std::size_t> others;  // of the flows that have got in its way
  bool have_read_alike = false;     // what the first one then changes
};

// `until_us`: when the delay has ended. Of the flows with conflicts, it takes those that have read
// what the delayed one has read, if there are any.
Rivals rivals_of(std::size_t delayed, std::int64_t until_us, const std::vector<calls::Call>& calls,
                 calls::Footprints& footprints);

}  // namespace aim
