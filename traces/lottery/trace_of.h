// Makes the trace of a run, and the options that run a trace again.
#pragma once

#include <string>
#include <vector>

#include "properties/lottery/universe/universe.h"
#include "traces/lottery/exit_code.h"
#include "traces/lottery/run_options.h"
#include "properties/engine/trace/compare.h"
#include "properties/engine/trace/reader.h"

namespace cli {

traces::Verdict verdict_of(const properties::Report& report);

// The checkpoints of the report, and one for the end of the run (traces::with_end).
std::vector<traces::Checkpoint> checkpoints_of(const properties::Report& report);

traces::Comparison compare(const traces::Trace& trace, const properties::Report& report);

traces::Trace trace_of(const Recipe& recipe, const properties::Report& report);

// The options that run the trace again. Errors: faults::InputError if its scenario or workload is
// invalid.
RunOptions recipe_of(const traces::Trace& trace, const std::string& file,
                     const std::string& called_as);

// The traces::ScenarioReader of this program.
traces::Names read_scenario(const faults::Json& json, const std::string& where);

}  // namespace cli
