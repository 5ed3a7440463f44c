// What the aimed search may strike, and how.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "faults/fault.h"

namespace aim {

// Machines that run the same program.
struct Service {
  std::string name;
  std::vector<std::string> machines;
  std::vector<faults::Kind> kinds = {};  // of the faults that it must survive
  bool is_client = false;
  bool is_provider = false;  // of payments

  bool takes(faults::Kind kind) const { return std::ranges::count(kinds, kind) != 0; }
};

inline constexpr std::chrono::seconds kUsualLongestHold{70};
inline constexpr std::uint64_t kUsualSeeds = 3;

struct Targets {
  std::vector<Service> services;     // the calls of other machines are left alone
  std::chrono::milliseconds from{};  // when faults begin, and with them the count of calls
  std::chrono::milliseconds longest_hold = kUsualLongestHold;
  std::uint64_t seeds = kUsualSeeds;  // the runs have the seeds from 1 to this
  bool may_prolong_faults = true;     // so that a long one has its full length
  bool may_repeat = true;
  bool may_repeat_posts = false;                 // those of clients that have no idempotency key
  std::vector<std::string> never_repeated = {};  // patterns of operations, as for fnmatch(3)
};

}  // namespace aim
