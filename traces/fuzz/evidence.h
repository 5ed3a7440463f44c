// What a verdict rests on: the checks, how far the aimed search has come, and the blind spots. Each
// report of `test` and `fuzz` is made from this, and the database of a campaign keeps it.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "traces/blind_spot.h"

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

  // Takes over the members of these names that commands::System and trial::Source have.
  void set_checks(const std::optional<std::vector<std::string>>& checks,
                  const std::vector<std::string>& warnings);
  // Adds the blind spots of the search too.
  void set_aimed(const aim::Coverage& coverage);
  // Call this if all runs have held although they were to have faults. `faults`: that took effect.
  void note_faults(std::uint64_t faults);
};

// The rows of a summary that stand above its verdict. Those below it are rows_of(blind_spots).
std::string rows_of(const Evidence& evidence, bool names_aims_left);
// The members `checked`, `checks`, `aimed`, `blind_spots` and `warnings`, as far as they are known.
// `violated`: the properties that have failed.
faults::Json json_of(const Evidence& evidence, const std::set<std::string>& violated);
// Errors: faults::Json::exception.
Evidence evidence_from(const faults::Json& json);

// For another shard or scenario of the same campaign.
void add(Evidence& to, const Evidence& more);

}  // namespace fuzz
