// Reads a trace, as strictly as faults::plan_from_json() reads plans. Whatever is wrong with the
// input, the error is one line that names the file, the member and what was expected.
#pragma once

#include <functional>
#include <string>

#include "properties/engine/trace/trace.h"

namespace traces {

// The member `format` of a counterexample that a model checker has written.
inline constexpr const char* kPathFormat = "drawproof-path";

// Checks an object, which messages call `where`. Errors: faults::InputError.
using Check = std::function<void(const Json& object, const std::string& where)>;

// What the plans of a scenario may name, and the check for its workloads.
struct Names {
  faults::PlanNames plan;
  Check workload;
  // False: properties are called S1, S2, ... for safety and L1, L2, ... for liveness.
  bool free_properties = false;
  bool needs_workload = false;      // false: without one, the seed draws it
  std::int64_t faults_from_ms = 0;  // the end of a start-up that has no faults
};

// Checks the object of a scenario and returns its names. This is a callback because the library
// `traces` does not know what scenarios and workloads are. Errors: faults::InputError.
using ScenarioReader = std::function<Names(const Json& scenario, const std::string& where)>;

// `where` is the file's name. Errors: faults::InputError.
Trace trace_from_json(const Json& json, const std::string& where, const ScenarioReader& scenario);

// More than other inputs may have, because a short scenario can draw 200,000 intents, or faults
// that name 100,000 hosts.
inline constexpr std::size_t kTraceLimit_bytes = std::size_t{1} << 30;

// Errors: faults::InputError.
Trace read_trace_file(const std::string& path, const ScenarioReader& scenario);

}  // namespace traces
