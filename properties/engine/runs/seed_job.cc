#include "properties/engine/runs/seed_job.h"

#include <sys/wait.h>

#include "system/text/text.h"

namespace runs {
namespace {

// It has the content of the scenarios, because their files may have changed since.
std::string request_for(const System& system, const fuzz::Task& task) {
  return faults::Json{
      {"scenarios",
       traces::json_list(system.about.scenarios, [](const Scenario& it) { return it.content; })},
      {"scenario", task.scenario},
      {"seed", task.seed},
      {"branch", fuzz::branch_text(task.branch)},
      {"aimed", task.aimed ? to_json(*task.aimed) : faults::Json()},
      {"scene", task.scene},
      {"aimed_until_ms", task.aimed_until_ms}}
      .dump();
}

fuzz::Task task_in(const faults::Json& request, const System& system) {
  fuzz::Task task{.scenario = request.at("scenario"),
                  .seed = request.at("seed"),
                  .compared = true,
                  .second = true,
                  .branch = fuzz::branch_from_text(request.at("branch")).value(),
                  .scene = request.at("scene"),
                  .aimed_until_ms = request.at("aimed_until_ms")};
  if (const faults::Json& plan = request.at("aimed"); !plan.is_null()) {
    task.aimed.emplace();
    const faults::Json scenario = system.draw(task).scenario;
    task.aimed =
        faults::plan_from_json(plan, "request", system.about.reader(scenario, "request").plan);
  }
  return task;
}

}  // namespace

Job SeedJobs::job_for(const fuzz::Task& task) {
  Job job{.work = [this, task] { return to_text(system_.play_seed(task, from_second_0_)); },
          .is_isolated = true,
          .changes_memory_layout = task.second};
  job.prepare = [this, task] { prepare(task); };
  if (task.second && repeats_.restart_program && !system_.about.worker_command.empty()) {
    job.program = system_.about.worker_command;
    job.request = request_for(system_, task);
  }
  return job;
}

void SeedJobs::prepare(const fuzz::Task& task) {
  const Prepared prepared = system_.prepare(&task);
  if (prepared.lease) {
    lease_ = prepared.lease;
  }
  from_second_0_ = prepared.start_up && task.second &&
                   (repeats_.begin_at_second_0 ||
                    (!task.aimed && checked_start_ups_.insert(*prepared.start_up).second));
}

SeedJobs::Answer SeedJobs::read_answer(const fuzz::Task& task, EndedJob job) const {
  const aim::Targets* const targets =
      task.aimed && system_.about.aiming ? &system_.about.aiming->scenes.at(task.scene) : nullptr;
  std::optional<PlayedSeed> played =
      job.answer ? played_seed_from(*job.answer, task, targets) : std::nullopt;
  if (!played) {
    return {.ending = ending_of(task, std::nullopt, std::move(job)), .seen = {}};
  }
  return {.ending = ending_of(task, std::move(played->result), std::move(job)),
          .seen = std::move(played->seen)};
}

fuzz::Ending ending_of(const fuzz::Task& task, std::optional<fuzz::Result> result, EndedJob job) {
  const bool is_signalled = WIFSIGNALED(job.status);
  fuzz::Ending ending{.task = task,
                      .how = is_signalled ? fuzz::How::signalled : fuzz::How::exited,
                      .number = is_signalled ? WTERMSIG(job.status) : WEXITSTATUS(job.status),
                      .result = std::move(result),
                      .diagnostics = std::move(job.diagnostics),
                      .wall_us = job.wall_us};
  if (ending.result) {
    ending.how = fuzz::How::answered;
  } else if (job.has_hung) {
    ending.how = fuzz::How::hung;
  }
  return ending;
}

void serve_task(const SystemOfContents& system_of) {
  serve_request([&](const std::string& text) {
    const faults::Json request = faults::parse_json(text, "request");
    const std::shared_ptr<const System> system =
        system_of(request.at("scenarios").get<std::vector<std::string>>());
    return to_text(system->play_seed(task_in(request, *system), true));
  });
}

}  // namespace runs
