// What determines a run of the lottery.
#pragma once

#include <cstdint>
#include <vector>

#include "faults/plan.h"
#include "properties/lottery/universe/scenario.h"
#include "properties/lottery/universe/workload.h"
#include "simnet/tape.h"

namespace properties {

struct Recipe {
  Scenario scenario;
  std::uint64_t seed = 1;
  faults::Plan plan;
  Workload workload;
  std::vector<simnet::Tape::Entry> tape = {};
};

}  // namespace properties
