#include "traces/runs/seed_job.h"

#include <sys/wait.h>

namespace runs {

Job job_for(const fuzz::Subject& subject, const fuzz::Task& task) {
  Job job{.work = [&subject, task] { return to_text(subject.run(task)); },
          .is_isolated = true,
          .changes_memory_layout = task.second};
  if (subject.prepare) {
    job.prepare = [&subject, task] { subject.prepare(task); };
  }
  if (task.second && !subject.program.empty()) {
    job.program = subject.program;
    job.request = subject.request(task);
  }
  return job;
}

fuzz::Ending ending_of(const fuzz::Task& task, EndedJob job) {
  const bool is_signalled = WIFSIGNALED(job.status);
  fuzz::Ending ending{.task = task,
                      .how = is_signalled ? fuzz::How::signalled : fuzz::How::exited,
                      .number = is_signalled ? WTERMSIG(job.status) : WEXITSTATUS(job.status),
                      .result = job.answer ? fuzz::result_from_text(*job.answer) : std::nullopt,
                      .diagnostics = std::move(job.diagnostics),
                      .wall_us = job.wall_us};
  if (ending.result) {
    ending.how = fuzz::How::answered;
  } else if (job.has_hung) {
    ending.how = fuzz::How::hung;
  }
  return ending;
}

}  // namespace runs
