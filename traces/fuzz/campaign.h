// Records a campaign in its database. A failure is committed before the call returns; other runs
// are committed together by flush().
//
// A build is the code that ran. Runs of the same build must have equal digests; those of different
// builds need not.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "traces/fuzz/campaign_file.h"
#include "traces/fuzz/corpus_tables.h"
#include "properties/engine/runs/evidence.h"
#include "properties/engine/runs/finding.h"

namespace fuzz {

struct NamedScenario {
  std::string name;        // as the user gave it: a shipped scenario or a file
  std::string definition;  // its JSON, because the scenario of a name may change
};

// What identifies a campaign. If the database has one with the same identity, it continues.
struct Identity {
  std::string build;
  std::uint64_t seed_base = 0;
  std::vector<NamedScenario> scenarios;
  std::uint64_t shard = 0;
  std::uint64_t shards = 1;
};

struct RunRow {
  Task task;
  std::string verdict;
  std::optional<std::uint64_t> digest;  // null: the run did not come to its end
  std::optional<std::uint64_t> repeat_digest;
  std::uint64_t events = 0;
  std::int64_t virtual_us = 0;
  std::int64_t wall_us = 0;
  Counts faults;
  Counts probes;
  std::set<std::string> idle = {};  // properties that had nothing to judge
};

// What a recorded failure means for its finding.
struct Recorded {
  std::int64_t finding = 0;
  std::uint64_t nth = 0;  // how many failures the finding has now, including this one
  bool smallest = false;  // this is the smallest run of the finding, so its trace must be kept
  std::string old_trace;  // if `smallest`: the file of the trace so far; may be empty
};

class Campaign {
 public:
  // `now_s` is the wall-clock time in Unix seconds. It is only recorded.
  Campaign(CampaignFile& file, const Identity& identity, std::int64_t now_s);

  // Whether the run is recorded, including its second run if it must have one.
  bool done(const Task& task);
  // Records a run, unless it is a branch. Replaces an earlier record of it.
  void add(const RunRow& run);
  // Records a run and its failure, and commits them.
  Recorded add_failure(const RunRow& run, const Failure& failure);
  // These traces no longer fail, so the next failure of their findings takes their place.
  void outdate(std::set<std::string> traces) { outdated_ = std::move(traces); }
  void set_trace(std::int64_t finding, const std::string& file);
  // Commits all runs so far. `wall_ms` is how long this process has worked on the campaign.
  void flush(std::int64_t wall_ms);

  // What earlier searches have left (search/corpus_tables.h).
  struct Searched {
    std::vector<Corpus> corpora;  // of this build, by scenario
    std::vector<Task> earlier;    // of another build, for the scenarios that have no corpus yet
    std::int64_t spent_us = 0;
    std::vector<Task> suspects = {};
  };
  Searched begin_search(const std::string& mode);
  // Marks a failed branch as lacking its trace, and commits that; or removes the mark, which the
  // next flush() commits.
  void set_suspect(const Task& task, bool is_open);
  // Adds the branches and the time to those recorded. The next flush() commits it.
  void save_search(const std::string& mode, std::vector<Corpus>& corpora, std::uint64_t branches,
                   std::int64_t spent_us);

  // Keeps the call sites (aim::Seen) of a run of the aimed search. The next flush() commits it.
  void add_aimed_run(const Task& task, const std::string& seen);
  // Empty: the run is not recorded.
  std::string seen_in_aimed_run(const Task& task);

  // As note_evidence(), and commits it.
  Evidence set_evidence(const Evidence& evidence, bool has_faults = false);

  // The ids of all findings in the database.
  std::set<std::int64_t> findings();
  // The findings to which a recorded run belongs.
  std::map<std::int64_t, Kind> findings_of(const Task& task);

 private:
  void begin();
  void commit();

  Sqlite& database_;
  std::vector<std::int64_t> scenarios_;  // ids in the database, by Task::scenario
  std::int64_t build_ = 0;
  std::int64_t campaign_ = 0;
  std::int64_t wall_before_ms_ = 0;  // of earlier processes, if the campaign was resumed
  std::optional<sqlite::Transaction> pending_;
  std::set<std::string> outdated_;
  SearchKey search_;
  bool has_aimed_run_ = false;
};

// The newest campaign in the database, which --resume continues.
struct Resumable {
  std::string build;
  std::uint64_t seed_base = 0;
  std::vector<std::string> scenarios;
  std::uint64_t shard = 0;
  std::uint64_t shards = 1;
  std::string search = {};  // its mode; empty: plain seeds
};
std::optional<Resumable> newest_campaign(Sqlite& database);

}  // namespace fuzz
