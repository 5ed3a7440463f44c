// How the final rows of a run differ from those of other runs.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "properties/rows/renaming.h"

namespace rows {

// How many rows only one of them has. 0: a renaming makes them equal. REQUIRES, here and below: all
// have the same tables, in the same order.
std::size_t distance(const Renaming& renaming, const Tables& a, const Tables& b);

// Whether each table has as many rows in both, and each column the same values, in whichever rows.
// `only_numbers`: other values do not count.
bool have_same_columns(const Renaming& renaming, const Tables& a, const Tables& b,
                       bool only_numbers);

// Something in which a run differs from each of the others.
struct Anomaly {
  enum class Kind : std::uint8_t { other_value, other_count, extra_row, missing_row };

  Kind kind = Kind::extra_row;
  std::size_t table = 0;
  Row row = {};  // of the run itself; a missing one is masked
  // For other_value: a row from the start has it in this column, and the others have these. For
  // extra_row: the first column in which the most similar row differs, if there is one, and its
  // value.
  std::size_t column = 0;
  std::vector<Value> others = {};  // for other_count: theirs
};

// The others are only a sample of all that could be. So a mixture of them is no anomaly, nor is a
// number that lies between theirs. A column does not count if they show that the order
// alone decides whether it is NULL. The clearest come first.
std::vector<Anomaly> anomalies(const Renaming& renaming, Tables own, std::vector<Tables> others);

}  // namespace rows
