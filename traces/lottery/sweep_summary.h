// What a sweep over many seeds has seen, and its report.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "properties/universe/probes.h"
#include "traces/conclusion.h"
#include "traces/lottery/run_options.h"
#include "traces/runs/done.h"

namespace cli {

struct Summary {
  struct Tried {  // a property
    std::string id;
    std::string statement;
    std::uint64_t checks = 0;
    std::uint64_t seeds_violated = 0;
    std::uint64_t first_seed = 0;
    std::string first_what = {};
  };

  std::uint64_t runs = 0;
  std::uint64_t failed = 0;
  std::uint64_t diverged = 0;
  std::uint64_t events = 0;
  std::vector<Tried> properties;
  std::map<std::string, std::uint64_t> purchases;  // by state
  std::map<std::string, std::uint64_t> faults;     // by kind
  properties::ProbeCounts probes = properties::no_probes();
  std::optional<std::vector<properties::MissedProbe>> missed;  // null: no quota was judged
  std::map<std::string, std::uint64_t> idle;  // by fault: in how many runs it struck nobody
  traces::BlindSpots blind_spots;
  std::int64_t slowest_recovery_s = -1;  // after the last fault; -1: no run could tell
  std::uint64_t slowest_seed = 0;
  bool interrupted = false;
  double wall_s = 0;

  // REQUIRES: each seed once, in ascending order.
  void add(const fuzz::Done& run, const std::vector<fuzz::Failure>& failures);
  // Whether none of these faults has struck in any run.
  bool all_idle(const faults::Plan& plan) const;
};

void print_summary(const RunOptions& options, const Summary& summary,
                   const traces::Conclusion& conclusion);
void print_summary_json(const RunOptions& options, const Summary& summary,
                        const traces::Conclusion& conclusion);

}  // namespace cli
