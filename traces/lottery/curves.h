// The curves of a run: what users wanted and got over time, as one line of small bars each.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "properties/lottery/universe/universe.h"
#include "traces/story/story.h"

namespace cli {

struct Curves {
  std::int64_t slice_s = 1;  // virtual seconds that a value stands for
  std::vector<story::Curve> curves;
};

// At most kSlicesMax values per curve.
Curves curves_of(const properties::Report& report);
inline constexpr std::size_t kSlicesMax = 60;

// How many seconds after the last fault nine of ten requests were answered again. -1: no fault
// struck, or too few users were left to tell.
std::int64_t recovery_s(const properties::Report& report);

void print_curves(const properties::Report& report);

}  // namespace cli
