// Reads and writes the table `evidence` of a campaign's database.
#pragma once

#include <cstdint>
#include <string>

#include "properties/engine/runs/evidence.h"
#include "traces/fuzz/rows.h"

namespace fuzz {

// One shard of the campaigns of a build. `scenario`: the first that they run.
struct EvidenceKey {
  std::int64_t build = 0;
  std::int64_t scenario = 0;
  std::uint64_t shard = 0;
};
// Replaces an earlier note, but keeps the blind spots that still apply, and its aimed search if
// this one has none. `has_faults`: one has taken effect since that note. Returns the new note.
Evidence note_evidence(Sqlite& database, const EvidenceKey& key, Evidence evidence,
                       bool has_faults);
// Of all shards and scenarios of the build that has run last.
Evidence noted_evidence(Sqlite& database);

// Parses the column `json`. Errors: faults::InputError if it is damaged.
Evidence evidence_in(Sqlite& database, const std::string& text);

}  // namespace fuzz
