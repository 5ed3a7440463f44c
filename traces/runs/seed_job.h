// The run of a fuzz::Task as the job of a worker, and what comes of it.
#pragma once

#include "traces/runs/processes/workers.h"
#include "traces/runs/worker.h"

namespace runs {

// Ownership: `subject` outlives the job.
Job job_for(const fuzz::Subject& subject, const fuzz::Task& task);

// Of a job whose answer is the text of a fuzz::Result.
fuzz::Ending ending_of(const fuzz::Task& task, EndedJob job);

}  // namespace runs
