// Runs a campaign: starts a worker for each run, repeats some runs and compares the results, and
// records everything in the database. It does not know what a universe is.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "traces/fuzz/campaign.h"
#include "properties/engine/runs/done.h"
#include "properties/engine/runs/system.h"
#include "properties/engine/search/seeds/guide.h"
#include "properties/engine/search/seeds/schedule.h"

namespace aim {
struct Coverage;
}

namespace fuzz {

class AimedRounds;

struct Totals {
  std::uint64_t runs = 0;     // completed by this process
  std::uint64_t skipped = 0;  // the database had them already
  std::uint64_t repeated = 0;
  std::uint64_t failed = 0;  // failures found by this process
  std::uint64_t events = 0;
  std::uint64_t faults = 0;
  Counts probes;                          // how often each was reached, by name
  std::map<std::int64_t, Kind> findings;  // by id; including those of skipped runs
  std::uint64_t branches = 0;             // `runs` does not count them
  std::uint64_t started = 0;              // processes for seeds or branches
  std::shared_ptr<const aim::Coverage> aimed = {};  // null: the search was not aimed
  std::uint64_t aimed_runs = 0;                     // `runs` does not count them
  traces::BlindSpots blind_spots = {};
  std::uint64_t undecided_runs = 0;  // as in Evidence
};

// A failing run that is already in the database.
struct FailedRun {
  Task task;
  Failure failure;
  Recorded recorded;
};

// What the fuzzer needs from its caller.
struct Surroundings {
  std::function<std::int64_t()> clock;  // in microseconds; it never goes back
  std::function<bool()> interrupted;
  // Called for each failing run.
  std::function<void(const FailedRun&)> failed;
  // Called after `failed` if the run is the smallest of its finding so far. Saves the trace to a
  // file and returns the file's name; empty: that failed. `trace` is the text of the trace, and is
  // empty if the run died without one. `replaced` is the file of the finding's trace so far; may be
  // empty.
  std::function<std::string(const FailedRun&, const std::string& trace,
                            const std::string& replaced)>
      keep_trace;
  // Called several times per second.
  std::function<void(const Totals&, std::int64_t elapsed_us)> progress;
};

struct PoolOptions {
  std::size_t jobs = 1;
  std::int64_t hang_after_us = 60'000'000;  // of processor time (runs/processes/hang_watch.h)
};

struct FuzzerOptions {
  ScheduleOptions schedule;
  PoolOptions pool;
  std::int64_t time_us = 0;  // no new run starts after this time; 0: no limit
  SearchMode search = SearchMode::seeds;
  bool stops_at_first = false;  // failure
};

class Fuzzer {
 public:
  // Ownership: `system` and `campaign` outlive it.
  Fuzzer(const FuzzerOptions& options, const runs::System& system, Campaign& campaign,
         Surroundings around);

  // Records a run that has failed before the campaign began. Only its trace reproduces it.
  void add_failed_run(const Result& result);
  // Records what a proof has found, in the same way. `file` is no trace, but `replay` opens it.
  void add_counterexample(const Failure& failure, const std::string& file);
  // Returns when all runs are done, the time is up, or the user interrupts the campaign. After an
  // interruption, unfinished runs do not count. Errors: faults::InputError if the database fails,
  // std::runtime_error if the system cannot start a process.
  void run();
  const Totals& totals() const { return totals_; }

 private:
  bool time_is_over() const;
  bool is_stopped() const;
  bool has_suspects() const { return !suspects_.empty() && !has_failed_late_; }
  bool goes_on();
  bool may_aim() const;
  std::optional<Task> next_aimed();
  void count_aimed(const Done& done);
  void end_aiming();
  std::optional<Task> next();
  std::optional<Task> next_seed();
  void take(const runs::Run& run);
  void complete(const RunRow& row);
  void count_events(const RunRow& row);
  void fail(const RunRow& row, const Failure& failure, const std::string& trace);
  void flush(bool now);
  std::int64_t elapsed_us() const { return around_.clock() - started_us_; }

  const FuzzerOptions options_;
  Schedule schedule_;
  Campaign& campaign_;
  const Surroundings around_;
  const std::int64_t started_us_;
  std::shared_ptr<AimedRounds> rounds_;  // null: the search is not aimed
  std::uint64_t aimed_events_ = 0;
  std::uint64_t other_events_ = 0;
  const runs::System& system_;
  Totals totals_;
  std::int64_t flushed_us_ = 0;
  std::optional<Guide> guide_;  // null: plain seeds
  std::deque<Task> suspects_;   // branches whose forks have failed
  bool has_failed_late_ = false;  // after the time was over
  struct Saved {
    std::int64_t at_us = 0;
    std::uint64_t branches = 0;
    std::int64_t spent_us = 0;
  } saved_;  // of the guide
};

}  // namespace fuzz
