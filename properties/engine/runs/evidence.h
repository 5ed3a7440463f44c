// What a verdict rests on: the checks, how far the aimed search has come, and the blind spots. Each
// report of `test` and `fuzz` is made from this, and the database of a campaign keeps it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/engine/trace/conclusion.h"

namespace aim {
struct Coverage;
}

namespace fuzz {

struct Evidence {
  // What could have failed, each in a few words. Null: it is not known.
  std::optional<std::vector<std::string>> checked = {};
  std::set<std::string> properties = {};  // the same, by the names under which they fail
  traces::BlindSpots blind_spots = {};
  std::shared_ptr<const aim::Coverage> aimed = {};  // null: no search was aimed
  std::optional<traces::GapKinds> accepted = {};    // as for traces::decide()
  std::uint64_t undecided_runs = 0;                 // that had the blind spot `undecided_rows`

  // `code`: of the runs alone.
  traces::Conclusion conclusion(int code) const;
  // Whether its gaps are such that no further run is worth making.
  bool tests_nothing() const;

  // Adds the blind spots of the search too.
  void set_aimed(const aim::Coverage& coverage);
  // Call this if all runs have held although they were to have faults. `faults`: that took effect.
  void note_faults(std::uint64_t faults);
};

// The rows of a summary that stand above its verdict.
std::string rows_of(const Evidence& evidence);
// The members `checked`, `checks`, `aimed`, `blind_spots` and `warnings`, as far as they are known.
// `violated`: the properties that have failed.
faults::Json json_of(const Evidence& evidence, const std::set<std::string>& violated);
// The same for a report, with the member `conclusion`. Without a pass or a failure, no check has
// passed.
faults::Json json_of(const Evidence& evidence, const std::set<std::string>& violated,
                     const traces::Conclusion& conclusion);
// Errors: faults::Json::exception.
Evidence evidence_from(const faults::Json& json);

// For another shard or scenario of the same campaign.
void add(Evidence& to, const Evidence& more);

}  // namespace fuzz
