// Small generators for inputs that are dear to try. A run of a universe takes a tenth of a second,
// so a value offers few ways to shrink: mostly the simplest value, and nothing between. None
// depends on RapidCheck's size, so the first cases of a seed are the same however many are asked
// for.
#pragma once

#include <rapidcheck.h>

#include <cstdint>
#include <functional>
#include <vector>

namespace properties::pick {

// From `low` to `high`, both included; shrinks step by step towards `low`.
rc::Gen<std::int64_t> count(std::int64_t low, std::int64_t high);
// The same, but shrinks to `low` or not at all.
rc::Gen<std::int64_t> between(std::int64_t low, std::int64_t high);
// The same, and does not shrink: no value is simpler than another.
rc::Gen<std::int64_t> any(std::int64_t low, std::int64_t high);
// True in so many of 100 cases; shrinks to false.
rc::Gen<bool> percent(std::int64_t share);

// For use inside rc::gen::exec(). Shrinks to the first. A value that is listed twice is drawn twice
// as often.
template <class T>
T one_of(const std::vector<T>& values) {
  return values[static_cast<std::size_t>(*between(0, std::ssize(values) - 1))];
}

// Up to `most` elements. Shrinks by leaving elements out, and then by shrinking those that are
// left.
template <class T>
rc::Gen<std::vector<T>> up_to(int most, rc::Gen<T> element) {
  return rc::gen::resize(most, rc::gen::container<std::vector<T>>(std::move(element)));
}

}  // namespace properties::pick
