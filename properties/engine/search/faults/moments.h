// The messages, tasks and disk calls of one run, and a fault for each of them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "properties/engine/runs/system.h"
#include "properties/engine/search/proving.h"

namespace search {

// One way to disturb a run.
struct Disturbance {
  const char* kind = "";  // by which they are counted, such as "lost messages"
  std::string words;
  std::optional<faults::Fault> fault = {};
  const faults::Json* workload = nullptr;  // in place of a fault
  std::int64_t more_s = 0;                 // by which the time of faults grows
};

struct Census {
  traces::Trace trace;              // the recipe with its result
  std::vector<Disturbance> faults;  // by time
};

// Runs the recipe in another process. Null: that died.
// `is_for_pairs`: only messages about users, the answers to them, their tasks, and of such a task
// only the last disk call.
std::optional<Census> take_census(const runs::System& system, const runs::FaultSpace& space,
                                  const traces::Trace& recipe, const Proving& how,
                                  bool is_for_pairs);

}  // namespace search
