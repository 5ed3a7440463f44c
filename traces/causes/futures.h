// How likely a failure was at different moments of its run. From each moment the same past goes on
// with other random choices; where the share of failing futures jumps, the failure was decided.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "traces/causes/budget.h"
#include "properties/engine/runs/system.h"

namespace commands {

struct Moment {
  std::int64_t at_s = 0;  // virtual seconds
  unsigned failed = 0;    // futures with the same failure
  unsigned tried = 0;
};

// Tries futures from at most `count` moments up to the failure of the trace. Moments from which
// none was tried within the budget are left out.
std::vector<Moment> futures_of(const runs::System& system, const traces::Trace& trace, std::int64_t count,
                               const Search& search);
inline std::vector<Moment> futures_of(const runs::System& system, const traces::Trace& trace,
                                      std::int64_t count, double budget_s) {
  return futures_of(system, trace, count, Search{budget_s});
}

// The moment before and the moment after the greatest rise; null: it nowhere rises by half or more.
struct Turn {
  std::int64_t after_s = 0;
  std::int64_t by_s = 0;
};
std::optional<Turn> turn_of(const std::vector<Moment>& moments);

// One block for each moment, the higher the more futures failed.
std::string sparkline(const std::vector<Moment>& moments);

}  // namespace commands
