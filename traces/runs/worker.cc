#include "traces/runs/worker.h"

#include "traces/runs/seed_job.h"

namespace fuzz {

void serve(const std::function<Result(const std::string& request)>& run) {
  runs::serve_request([&](const std::string& request) { return to_text(run(request)); });
}

void answer_now(const Result& result) {
  runs::answer_and_exit([&] { return to_text(result); });
}

Worker start_worker(const Subject& subject, const Task& task) {
  const runs::WorkerProcess process = runs::start_worker_process(runs::job_for(subject, task));
  return {process.pid, process.answer, process.output};
}

}  // namespace fuzz
