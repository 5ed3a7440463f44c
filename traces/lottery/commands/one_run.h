// `drawproof run --seed`: one run of the lottery in this process, and its report.
#pragma once

#include <string>

#include "traces/commands/run/options.h"
#include "traces/lottery/run_options.h"

namespace cli {

// `draws_file`: for the public records of the draws; empty: none. Returns the exit code.
// REQUIRES: the files of `run` are read. Errors: faults::InputError.
int run_one_seed(const RunOptions& run, const commands::RunOptions& options,
                 const std::string& draws_file);

}  // namespace cli
