// Runs a trial with many seeds, each in a process of its own, several at the same time.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "traces/fuzz/finding.h"
#include "traces/fuzz/worker.h"
#include "traces/trial/trial.h"

namespace trial {

struct SweepOptions {
  std::uint64_t first = 1;
  std::uint64_t last = 1;
  std::size_t jobs = 0;  // processes at the same time; 0: one per processor
  // How many percent of the seeds run a second time, with another memory layout. Both runs must be
  // equal, event by event.
  unsigned repeat_percent = 5;
  std::int64_t hang_after_s = 60;  // a run that takes longer fails; real time
  std::function<bool()> interrupted = {};
  std::function<void(std::uint64_t seeds)> progress = {};  // called often
};

// Failures with the same cause (traces/fuzz/finding.h).
inline constexpr std::size_t kTracesMax = 3;
struct Finding {
  fuzz::Cause cause;
  std::string message;      // of the first seed
  std::uint64_t seeds = 0;  // how many fail in this way
  std::uint64_t first = 0;  // the smallest of them
  // Texts of traces, of the first seeds that fail. Empty: their runs died without one.
  std::vector<std::string> traces;
};

struct Swept {
  std::uint64_t seeds = 0;  // that have run
  std::uint64_t events = 0;
  std::uint64_t faults = 0;       // that have struck
  std::vector<Finding> findings;  // by cause
  // A sentence for each of Trial::sometimes that too few seeds have reached.
  std::vector<std::string> missed = {};
};

// How a campaign makes runs of the trial, which must outlive it.
fuzz::Subject subject_of(const Trial& trial);

// Errors: std::runtime_error if the system cannot start a process.
Swept sweep(const Trial& trial, const SweepOptions& options);

}  // namespace trial
