// The race of an explanation: two requests side by side.
#pragma once

#include <set>

#include "traces/explain/comparison.h"

namespace run_diff {

// Story::race in few lines, or else a lost update that the passing run lacks: two requests get the
// same answer to a read, and each then commits a change to that data. Without columns: there is
// none, or it would not be clear in so few lines. A race that an order has made is always kept,
// and shortening it never drops the calls in `telling`, such as those of a stale read.
story::Race shown_race(const Comparison& comparison, const std::set<std::size_t>& telling = {});

// On 100 columns, without the titles.
std::size_t lines_of_race(const story::Race& race);

}  // namespace run_diff
