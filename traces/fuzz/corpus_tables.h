// The corpus in the database of a campaign. Like the notes (notes.h), these tables are optional: a
// program that does not know them ignores them. docs/reference/file-formats.md documents them.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "properties/engine/search/seeds/corpus.h"
#include "traces/fuzz/notes.h"
#include "traces/fuzz/rows.h"

namespace fuzz {

// The functions that write REQUIRE that it was called.
void add_corpus_tables(Sqlite& database);

// The search of one shard of a campaign.
struct SearchKey {
  std::int64_t build = 0;
  std::uint64_t seed_base = 0;
  std::uint64_t shard = 0;
};
// Adds to what it has done before. `mode`: as --search spells it.
void note_search(Sqlite& database, const SearchKey& key, const std::string& mode,
                 std::uint64_t branches, std::int64_t spent_us);
// Empty: it has run only plain seeds.
std::string mode_of_search(Sqlite& database, const SearchKey& key);
// By all searches of the build.
std::int64_t time_searched_us(Sqlite& database, std::int64_t build);

void save_corpus(Sqlite& database, std::int64_t build, std::int64_t scenario, Corpus& corpus);
Corpus load_corpus(Sqlite& database, std::int64_t build, std::int64_t scenario);
// The runs that reached the rarest features of the scenario of this name with the last other build,
// the rarest last.
std::vector<Origin> earlier_origins(Sqlite& database, std::int64_t build, std::int64_t scenario);
// Deletes the corpora of all builds but this and the last other one.
void drop_old_corpora(Sqlite& database, std::int64_t build);

// A suspect is a branch that has failed and has no trace yet. The next campaign runs those that a
// kill has left open.
void note_suspect(Sqlite& database, std::int64_t scenario, const Origin& origin, bool is_open);
std::vector<Origin> suspects_of(Sqlite& database, std::int64_t scenario);

void note_failed_branch(Sqlite& database, std::int64_t finding, const FailingRun& run,
                        const Branch& branch);
// The failed branches that the table `failures` misses, because it has one row for each seed.
std::uint64_t further_failed_branches(Sqlite& database, std::int64_t finding);
// Whether the run that represents the finding is a branch, which its seed does not reproduce.
void note_branched(Sqlite& database, std::int64_t finding, bool is_branch);
bool is_branched(Sqlite& database, std::int64_t finding);
// Whether a branch of the run's seed represents a finding, and a kill has left it without a trace.
bool lacks_trace_of_branch(Sqlite& database, const FailingRun& run);

struct SearchTotals {
  std::uint64_t branches = 0;
  std::uint64_t failed = 0;  // branches; the members below are of the build that searched last
  std::array<std::uint64_t, Feature::kKinds> features{};
  std::vector<std::string> probes;
  // For each kind, when its features were first reached: the time and how many there were then.
  std::array<std::vector<std::pair<std::int64_t, std::uint64_t>>, Feature::kKinds> growth;
  std::int64_t spent_us = 0;
};
SearchTotals search_totals(Sqlite& database);

// Counts nothing twice if both have the same search. Errors: std::out_of_range if a row has an id
// that its map lacks.
void merge_corpora(Sqlite& into, Sqlite& other, const IdMap& builds, const IdMap& scenarios,
                   const IdMap& findings);

}  // namespace fuzz
