// Delta debugging finds out which of many elements a failure needs (Zeller & Hildebrandt,
// "Simplifying and Isolating Failure-Inducing Input", IEEE TSE 28(2), 2002, section 3.2, algorithm
// ddmin).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

namespace traces {

// A choice of elements: the indices of those that are kept, ascending.
using Kept = std::vector<std::size_t>;

// Returns the index of the first choice that still fails, or the number of choices if none does.
using FirstFailing = std::function<std::size_t(const std::vector<Kept>&)>;

// Returns a small choice of the elements 0 to `count` - 1 that still fails. REQUIRES: all elements
// together fail.
//
// The result is 1-minimal: without any single one of its elements it no longer fails. If
// `parts_max` is below `count`, the search is coarser: it ends when the choice is cut into at least
// `parts_max` pieces and none of them can be left out.
//
// The search tries the empty choice first, and may try the same choice twice. To stop it early,
// `first_failing` answers from then on that no choice fails; the result is then the smallest
// failing choice so far.
Kept ddmin(std::size_t count, const FirstFailing& first_failing, std::size_t parts_max = SIZE_MAX);

}  // namespace traces
