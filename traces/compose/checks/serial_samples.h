// The final rows of a judged run, and of the serial runs that are known so far. It compares them
// with ids, times and tokens renamed (rows/renaming.h).
#pragma once

#include <set>
#include <span>
#include <vector>

#include "properties/rows/difference.h"
#include "traces/compose/checks/serial_runs.h"

namespace compose {

// REQUIRES everywhere: all runs have the same tables, of which the last is the bank's balances.
class SerialSamples {
 public:
  // The judged run and some serial ones, with the same balances.
  struct Comparison {
    rows::Tables own;
    std::vector<rows::Tables> others;
    rows::Renaming renaming;
  };

  // `own`: the results of `queries`. `first`: the run in the order of arrival.
  SerialSamples(const std::vector<RowQuery>& queries, rows::Tables own, SerialRun first);

  // Whether the first sample has the same rows, even if only the catalog says what an id is.
  bool is_first_plainly_equal();
  // `rows`: those of the first sample with another seed. What differs between them does not count.
  void learn_from_other_seed(rows::Tables rows);

  // These return rows::distance() from the judged run. Only add() makes a sample.
  std::size_t distance_to_first();
  std::size_t distance_to(rows::Tables serial);
  std::size_t add(rows::Tables sample);
  // What the last of these has taken for ids or tokens, beyond what the catalog says.
  const std::set<rows::ColumnName>& ignored() const { return ignored_; }

  Comparison with_all() const { return comparison_with(samples_); }
  // Whether the judged run has all rows of `without`, and beyond them only new ones, but in no
  // table more than a sample has.
  bool only_adds_records_to(rows::Tables without) const;

 private:
  rows::Tables described(rows::Tables serial) const;
  rows::Renaming renaming_for(const rows::Tables& start,
                              std::span<const rows::Tables> samples) const;
  Comparison comparison_with(std::vector<rows::Tables> others) const;

  rows::Tables own_;
  rows::Tables start_;
  rows::Tables other_seed_;
  std::vector<rows::Tables> samples_;
  std::set<rows::ColumnName> ignored_;
};

}  // namespace compose
