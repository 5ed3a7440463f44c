// The runs near a trace, in which a failure may show that an edit of the program has only moved.
#pragma once

#include "traces/causes/rerun.h"

namespace search {

struct Neighbour {
  traces::Trace recipe;
  std::string change;  // in words, such as "fault 1 at call 5 of its site"
};

// The nearest first: a fault at another call of its site, for another time, on its whole link, or
// at another call of the same request; another turn for a switch of an order; and some other seeds.
std::vector<Neighbour> neighbours_of(const commands::Rerun& run);

}  // namespace search
