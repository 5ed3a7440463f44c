// Chooses which requests are searched together, from a run in which they have come one at a time.
#pragma once

#include "traces/search/orders/record.h"

namespace orders {

inline constexpr std::size_t kMostGroups = 1000;

struct SeenRequest {
  Member member;
  std::string name;
  std::int64_t at_ms = 0;
  calls::Footprint footprint;  // of all its calls
};

// A group begins with any request. Each further member is, for one operation, the next request that
// conflicts with a member. So each request meets each kind of later request once, in the state that
// the earlier ones have left. It stops when there are more than kMostGroups.
// REQUIRES: the requests are in the order of their arrival.
std::vector<Group> groups_of(const std::vector<SeenRequest>& requests, const Steering& steering);

}  // namespace orders
