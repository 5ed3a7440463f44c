// Pairs the calls of a failing run with those of a passing one.
//
// A plain diff would not do: after a fault, times and random ids differ, and requests overlap in
// other ways. So calls are paired by what they ask, whatever their place in the run. Each
// pair teaches which random id of one run stands for which of the other, and later pairs must
// agree.
#pragma once

#include "traces/explain/run.h"

namespace run_diff {

struct Alignment {
  enum class Change : std::uint8_t {
    none,  // also a poll that one run has made more often
    added,
    request,  // it is the same step, with other values
    answer,
  };

  // For each call of the failing run.
  std::vector<Change> changes;
  std::vector<std::size_t> partners;  // in the passing run; story::kNobody: it has none
  // The calls that only the passing run makes, in their order.
  std::vector<std::size_t> missing;
  std::map<std::string, std::string> same_ids;  // the random ones, by those of the failing run

  // Without those that have no counterpart.
  Ids in_passing_run(const Ids& ids) const;
};

Alignment align(const Run& failing, const Run& passing);

// Equal for answers that differ only in ids and times.
std::string answer_key(const story::CallRow& call);

// Equal for the calls from one service to another with one operation.
std::string site_key(const Run& run, std::size_t call);

}  // namespace run_diff
