#include "traces/runs/pool.h"

#include <map>

#include "traces/runs/seed_job.h"

namespace fuzz {

struct Pool::Running {
  Subject subject;
  std::int64_t hang_after_us;
  runs::Workers workers;
  std::map<runs::JobId, Task> tasks = {};
};

Pool::Pool(Subject subject, const PoolOptions& options, Clock clock)
    : running_(new Running{std::move(subject), options.hang_after_us,
                           runs::Workers({options.jobs, std::move(clock), options.processor_us})}) {
}

Pool::~Pool() = default;

bool Pool::full() const { return running_->workers.is_full(); }

std::size_t Pool::running() const { return running_->workers.running(); }

void Pool::start(const Task& task) {
  runs::Job job = runs::job_for(running_->subject, task);
  job.hang_after_us = running_->hang_after_us;
  running_->tasks.emplace(running_->workers.start(std::move(job)), task);
}

std::vector<Ending> Pool::wait(int timeout_ms) {
  std::vector<Ending> endings;
  for (runs::EndedJob& job : running_->workers.wait(timeout_ms)) {
    const Task task = std::move(running_->tasks.extract(job.id).mapped());
    endings.push_back(runs::ending_of(task, std::move(job)));
  }
  return endings;
}

void Pool::stop() {
  running_->workers.stop();
  running_->tasks.clear();
}

}  // namespace fuzz
