// The workload of a branch (properties/engine/runs/branch.h).
#pragma once

#include <vector>

#include "properties/engine/runs/branch.h"
#include "traces/trial/trial.h"

namespace trial {

// `steps`: those of the seed. They change only with Trial::may_mix_steps.
std::vector<Step> branch_steps(const Trial& trial, std::vector<Step> steps,
                               const fuzz::Branch& branch);

}  // namespace trial
