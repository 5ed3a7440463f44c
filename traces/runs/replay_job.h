// A Replay or a Batch as the job of a worker, and how its answer crosses the pipe.
#pragma once

#include "traces/commands/system.h"
#include "traces/runs/processes/workers.h"
#include "traces/runs/recipe.h"

namespace runs {

// Ownership: the arguments outlive the job.
Job job_for(const commands::System& system, const Replay& replay);
Job job_for(const Batch& batch);

// Fills in `run`, whose recipe is that of the job. `system` may be null for a Batch.
void read_answer(const commands::System* system, EndedJob job, Run& run);

}  // namespace runs
