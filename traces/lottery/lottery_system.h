// The lottery as a system under test.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "properties/engine/runs/system.h"
#include "traces/lottery/run_options.h"

namespace cli {

// The command for the processes that a campaign starts for its repeated runs.
inline constexpr const char* kWorkerCommand = "fuzz-worker";

inline constexpr const char* kCampaignScenario = "mixed";  // the default

// It plays traces, but has no seeds before System::select(). `called_as` is argv[0], which reports
// use in command lines that people can copy.
std::shared_ptr<const runs::System> lottery_system(const std::string& called_as);

// With the seeds of these scenarios. REQUIRES: their files are read.
std::shared_ptr<const runs::System> lottery_system(const std::string& called_as,
                                                   std::vector<RunOptions> scenarios);

// The body of kWorkerCommand.
[[noreturn]] void serve_universe();

}  // namespace cli
