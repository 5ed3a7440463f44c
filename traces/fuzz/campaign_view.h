// Reads the database of campaigns: totals over all runs, and the findings.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "traces/fuzz/corpus_tables.h"
#include "properties/engine/runs/evidence.h"
#include "properties/engine/runs/finding.h"
#include "traces/fuzz/sqlite.h"

namespace fuzz {

struct SeedOf {
  std::string scenario;  // its name
  std::uint64_t seed = 0;
};

// A kind of fault that struck more often in the runs of a finding than in all runs.
struct Companion {
  std::string fault;
  std::uint64_t with = 0;  // runs of the finding that it struck, ...
  std::uint64_t runs = 0;  // ... of so many
  double usual = 0;        // the share of all runs of the same scenarios that it struck
};

enum class Status { is_new, still_failing, unknown, fixed, not_reproduced };

// For people, such as "Still failing".
const char* title_of(Status status);

struct FindingView {
  std::int64_t id = 0;
  Cause cause;
  std::string build;
  SeedOf smallest;  // the run that represents the finding; see record_failure()
  std::uint64_t events = 0;
  std::string message;
  std::string diagnostics;
  std::string explanation;    // why its smallest trace fails; set by whoever has asked
  std::string trace;          // a file; may be empty
  std::uint64_t count = 0;    // runs in which it occurred
  std::vector<SeedOf> first;  // the first of these runs by scenario and seed; at most kSeedsShown
  std::set<std::string> scenarios;  // in which it occurs
  // What its runs violated: the scenario and the id of each property.
  std::set<std::pair<std::string, std::string>> violated;
  std::vector<Companion> companions;  // the most telling first; at most kCompanions
  bool earlier = false;               // of an earlier program; its trace still fails with this one
  // The rest is set by whoever has run its trace.
  std::string name = {};   // for people, such as "S3 no-double-charge in quick"
  std::string small = {};  // the file of its shrunk trace; may be empty
  Status status = Status::unknown;
  // Others with the same cause (kinship.h). `count`, `first`, `scenarios` and `violated` include
  // theirs.
  std::vector<FindingView> merged = {};
  bool is_branch = false;  // of the seed `smallest`; only its trace reproduces it
  // Why it counts as fixed or as not reproduced, such as "the faults struck and it holds". Empty:
  // nothing was tried but its trace.
  std::string retried = {};
};

inline const std::string& best_trace(const FindingView& finding) {
  return finding.small.empty() ? finding.trace : finding.small;
}

inline constexpr std::size_t kCompanions = 4;

inline constexpr std::int64_t kSeedsShown = 5;

struct CampaignRow {
  std::string build;
  std::uint64_t seed_base = 0;
  std::string scenarios;  // JSON list of names
  std::uint64_t shard = 0;
  std::uint64_t shards = 1;
  std::int64_t started_s = 0;
  std::int64_t wall_ms = 0;
};

struct ScenarioTotals {
  std::uint64_t runs = 0;
  std::uint64_t repeated = 0;
  std::uint64_t events = 0;
  std::int64_t virtual_us = 0;
  std::int64_t wall_us = 0;  // sum over all runs
  Counts verdicts;
  std::set<std::string> idle = {};  // properties to which no run gave anything to judge
  // Of `runs`, those that are no seeds. Their events and times are not recorded.
  std::uint64_t aimed_runs = 0;

  std::uint64_t seeds() const { return runs - aimed_runs; }
};

// All runs of one program.
struct BuildTotals {
  std::string build;
  std::int64_t started_s = 0;  // of its first campaign
  std::uint64_t runs = 0;
  std::uint64_t failed = 0;
  std::uint64_t events = 0;
  std::int64_t wall_us = 0;
  std::uint64_t probes = 0;  // rare situations that it reached at least once
  std::uint64_t aimed_runs = 0;  // as in ScenarioTotals
};

struct Overview {
  std::vector<CampaignRow> campaigns;
  std::vector<BuildTotals> builds;                  // in the order of `started_s`
  std::map<std::string, ScenarioTotals> scenarios;  // by name
  Counts faults;
  Counts probes;  // how often each was reached
  std::vector<FindingView> findings;
  std::vector<FindingView> fixed = {};  // set by whoever has run their traces
  SearchTotals search = {};
  // The situations that the scenarios name themselves, as those of Compose files do. Null: the
  // probes of the program count.
  std::optional<std::set<std::string>> quotas = {};
  // As `fixed`, but their faults no longer strike, so it says nothing that their traces hold.
  std::vector<FindingView> not_reproduced = {};
  Evidence evidence = {};
  int code = 0;  // the exit code of its runs alone, set by whoever reports them
};

traces::Conclusion conclusion_of(const Overview& overview);
// The members of a report that json_of() gives for its evidence, with the statuses below.
faults::Json json_of_evidence(const Overview& overview);

enum class CheckStatus : std::uint8_t { passed, failed, not_reproduced, inconclusive };
// By the name of each check of the evidence.
std::map<std::string, CheckStatus> statuses_of_checks(const Overview& overview);
const char* title_of(CheckStatus status);

// All findings, the fixed ones too, in the order of Status.
std::vector<const FindingView*> by_status(const Overview& overview);

// The properties that its findings have violated.
std::set<std::string> violated_in(const Overview& overview);

// `only` selects findings by id; null: all of them.
Overview overview(Sqlite& database, const std::set<std::int64_t>* only = nullptr);

}  // namespace fuzz
