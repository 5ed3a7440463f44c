// The rows and the committed writes in which a failing run differs from its passing one.
#pragma once

#include <optional>
#include <vector>

#include "properties/rows/subject.h"
#include "properties/rows/words.h"
#include "traces/explain/comparison.h"
#include "traces/explain/row_effects.h"

namespace run_diff {

// What the databases of both runs have held.
struct Histories {
  rows::History failing;
  std::optional<rows::History> passing = {};
  rows::Subject subject = {};
};

// A row that differs. Without a passing run: one that the failed check is about.
struct WrongRow {
  const RowLife* own = nullptr;  // one of the two may be null
  const RowLife* other = nullptr;
  // The effects that only one run has, as indices in its RowEffects.
  std::vector<std::size_t> added = {};
  std::vector<std::size_t> missing = {};
  bool ends_differently = false;
  bool is_named = false;    // by the check
  bool is_checked = false;  // the check reads its table
  story::Time_us parts_at_us = 0;
};

class RowComparison {
 public:
  // Ownership: both outlive it.
  RowComparison(const Comparison& comparison, const Histories& histories);
  RowComparison(const RowComparison&) = delete;
  RowComparison& operator=(const RowComparison&) = delete;
  ~RowComparison() = default;

  // Null: it does not differ.
  const WrongRow* wrong_row_of(const Effect& effect) const;

  const Comparison& compared;
  const rows::Clean clean;
  const rows::Renaming renaming;
  const RowEffects failing;
  std::optional<RowEffects> passing;
  // Those that the check is about come first, and otherwise those that have parted first.
  std::vector<WrongRow> wrong_rows;

 private:
  WrongRow compare(const RowLife* own, const RowLife* other) const;
  void match_effects(WrongRow& row) const;
  bool is_named(const rows::Table& table, const rows::Row& row) const;

  const rows::Subject& subject_;
};

}  // namespace run_diff
