// The options and the result of a sweep over seeds.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/engine/runs/done.h"
#include "properties/engine/trace/trace.h"

namespace search {

struct SweepOptions {
  std::uint64_t first = 1;
  std::uint64_t last = 1;
  std::size_t jobs = 0;  // processes at the same time; 0: one per processor
  // How many percent of the seeds run a second time, with another memory layout. Both runs must be
  // equal, event by event.
  unsigned repeat_percent = 5;
  std::int64_t hang_after_s = 60;  // a run that takes longer fails; processor time
  std::function<bool()> interrupted = {};
  std::function<void(std::uint64_t seeds)> progress = {};  // called often
  std::int64_t hang_after_us = 0;                          // not 0: in place of hang_after_s
};

// Failures with the same cause (properties/engine/runs/finding.h).
inline constexpr std::size_t kTracesMax = 3;
struct Finding {
  fuzz::Cause cause;
  std::string message;      // of the first seed
  std::uint64_t seeds = 0;  // how many fail in this way
  std::uint64_t first = 0;  // the smallest of them
  // Texts of traces, of the first seeds that fail. Empty: their runs died without one.
  std::vector<std::string> traces;
  std::string found_by = {};  // the run that has failed, in words, if it is not that of a seed
};

// The seeds that violate one property, whether or not it was their first violation.
struct Violated {
  std::uint64_t seeds = 0;
  std::uint64_t first = 0;
};

struct Swept {
  std::uint64_t seeds = 0;  // that have run
  std::uint64_t events = 0;
  std::uint64_t faults = 0;       // that have struck
  std::vector<Finding> findings;  // by cause
  // A sentence for each of Trial::sometimes that too few seeds have reached.
  std::vector<std::string> missed = {};
  fuzz::Counts reached = {};  // in how many seeds each probe or situation was
  std::string found_by = {};  // that of the first finding that has one
  traces::BlindSpots blind_spots = {};
  std::uint64_t undecided_runs = 0;  // as in fuzz::Evidence
  std::uint64_t repeated = 0;        // runs that were made twice, with the same result
  // The properties that have had nothing to check in any seed. Null: no seed has had a result.
  std::optional<std::set<std::string>> unchecked = {};
  fuzz::Counts hits = {};                         // how often each probe was reached, in all runs
  std::map<std::string, Violated> violated = {};  // by property
};

// Sees each run, in the order of the seeds, and may reword its failures. False ends the sweep.
using OnRun = std::function<bool(const fuzz::Done&, std::vector<fuzz::Failure>&)>;

// Adds the runs of another search. Of two findings with one cause, that of `to` stays.
void add(Swept& to, Swept more);

}  // namespace search
