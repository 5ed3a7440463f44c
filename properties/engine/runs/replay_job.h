// A Replay or a Batch as the job of a worker, and how its answer crosses the pipe.
#pragma once

#include "properties/engine/processes/workers.h"
#include "properties/engine/runs/recipe.h"
#include "properties/engine/runs/system.h"

namespace runs {

// Ownership: the arguments outlive the job.
Job job_for(const runs::System& system, const Replay& replay);
Job job_for(const Batch& batch);

// Fills in `run`, whose recipe is that of the job.
void read_answer(const System& system, EndedJob job, Run& run);

}  // namespace runs
