// The lottery's part of `run`: how it makes one run or a sweep, and their reports.
#pragma once

#include <memory>
#include <string>

#include "traces/commands/run/runner.h"
#include "traces/commands/system.h"

namespace cli {

// The options of `run` that only the lottery has.
struct LotteryOptions {
  std::string scenario = "deadline_rush";
  std::string quota_file;
  std::string save_draws;  // a file for the public records of the draws; empty: none
  bool verbose = false;
  bool lists_scenarios = false;
};

// Ownership: the arguments outlive it. Errors: faults::InputError.
std::unique_ptr<commands::Runner> lottery_runner(const commands::System& system,
                                                 const LotteryOptions& own,
                                                 const commands::RunOptions& options);

}  // namespace cli
