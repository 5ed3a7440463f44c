// Chooses which requests are searched together, from a run in which they have come one at a time.
#pragma once

#include "properties/engine/observed/record.h"

namespace orders {

inline constexpr std::size_t kMostGroups = 1000;

struct SeenRequest {
  enum class Kind : std::uint8_t { request, job, idle_job };  // an idle one has changed nothing

  Kind kind = Kind::request;
  Member member;
  std::string name;
  std::int64_t at_ms = 0;
  calls::Footprint footprint;      // of all its calls
  bool may_write = false;          // by its method
  std::size_t steps = 0;           // its calls that touch data
  std::uint64_t behaviour = 0;     // a hash of their operations, statuses and numbers of rows
  std::vector<Lease> leases = {};  // each with the exact footprint of its call, as if that wrote
  std::optional<Repetition> repetition = {};  // null: it is no request of HTTP that changes data
};

// Each group has requests that conflict, or two of one operation that may write, because those may
// share data in the memory of a server. Two groups are alike if their requests behave alike, and
// conflict on the same tables.
//
// A group of neighbours begins with any request, and each further member is, for one operation, the
// next one that conflicts. Each of those is searched, because each begins in another state. Of the
// other groups, one that is alike stands for the rest.
//
// A job that has changed data counts as a request. An idle one only meets the request or job before
// it. A request that changes data also meets its own duplicate.
//
// The groups whose members both write what the other uses come first, and among them those of one
// operation, as they are the likeliest to fail. It stops when there are more than kMostGroups.
// REQUIRES: the requests are in the order of their arrival.
std::vector<AlikeGroups> groups_of(const std::vector<SeenRequest>& requests,
                                   const Steering& steering);

}  // namespace orders
