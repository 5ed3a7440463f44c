#include "traces/trial/engine/setup_system.h"

#include <filesystem>

#include "system/probe/probe.h"
#include "traces/runs/forks.h"
#include "traces/terminal/interrupt.h"
#include "traces/trial/engine/aimed_snapshots.h"
#include "traces/trial/engine/boots.h"
#include "traces/trial/engine/divergence.h"
#include "traces/trial/engine/fault_plan.h"
#include "traces/trial/engine/fault_space.h"
#include "traces/trial/engine/printing.h"
#include "traces/trial/engine/scenario.h"

namespace trial {
namespace {

// A fork goes on to its end, because most failures of programs are only seen there.
fuzz::Result run_forks(const Setup& setup, fuzz::Task task) {
  task.forks_last_ms = 0;
  fuzz::Coverage coverage;
  std::optional<fuzz::Forks> forks;
  Play how{.seed = task.seed, .stop_when_violated = true, .branch = task.branch};
  task.forks = after_start_up(task.forks, setup.boots()->boot_of(setup, how));
  how.drops_trace_that_holds = true;
  how.coverage = task.coverage_from_ms ? &coverage : nullptr;
  how.plan = [&](const fuzz::Forks::PlanOf& plan_of) {
    return forks.emplace(task, plan_of, coverage).plan();
  };
  how.between = [&](const traces::LiveRun& run, simnet::Time next) {
    if (next != simnet::Time::max()) {
      forks->before_event(run, next);
    }
  };
  const Played played = play(setup, how);
  fuzz::Result result;
  result.outcome = played.trace.verdict.outcome;
  result.digest = played.trace.verdict.digest;
  result.events = played.events;
  return forks->finish(result);
}

// The branch of an aimed task is only its label.
fuzz::Branch branch_of(const fuzz::Task& task) { return task.aimed ? fuzz::Branch() : task.branch; }

runs::PlayedSeed run_task(const fuzz::Task& task, const std::function<Played(Play)>& play) {
  aim::Seen seen;
  fuzz::Coverage coverage(task.coverage_from_ms.value_or(0));
  runs::PlayedSeed played{
      .result = result_of(described(play({.seed = task.seed,
                                          .branch = branch_of(task),
                                          .coverage = task.coverage_from_ms ? &coverage : nullptr,
                                          .seen = task.aimed ? &seen : nullptr,
                                          .drops_trace_that_holds = !task.compared})),
                          task.compared)};
  played.result.features = coverage.features();
  if (task.aimed) {
    played.seen = std::move(seen);
  }
  return played;
}

void use_workload(const std::string& file, Setup& setup) {
  std::vector<Step> steps = steps_from(faults::read_json_file(file), file);
  if (!setup.steps && !steps.empty()) {
    throw faults::InputError(file + ": steps: expected none, because " + setup.name +
                             " takes no steps; its own programs are its workload");
  }
  setup.steps = [steps = std::move(steps)](simnet::Random&, const fuzz::Branch&) { return steps; };
}

}  // namespace

fuzz::Failure as_failure(const Violation& violation) {
  fuzz::Failure failure;
  failure.cause.property = violation.property;
  failure.message = violation.what;
  return failure;
}

SetupSystem::SetupSystem(Setup setup, const std::string& called_as) : setup_(std::move(setup)) {
  name = setup_.name;
  program = called_as;
  scenarios = {setup_.name};
  reader = scenario_reader(setup_);
  may_fork = setup_.may_fork;
  plays_forks = may_fork && setup_.boots() != nullptr;
  if (plays_forks) {
    aimed_snapshots_ = std::make_shared<AimedSnapshots>();
  }
  for (const Sometimes& each : setup_.sometimes) {
    quotas.push_back({.situation = each.situation, .percent = each.percent});
  }
  if (setup_.programs) {  // people edit them, and keep their traces and other files beside them
    has_slow_runs = has_signatures = retries_traces = keeps_files_of_others = true;
    shrink_budget = "faults";
  }
}

Setup SetupSystem::setup_for(const fuzz::Task& task) const {
  if (!task.aimed) {
    return setup_;
  }
  Setup aimed =
      with_aimed_plan(setup_, *task.aimed, std::chrono::milliseconds(task.aimed_until_ms));
  aimed.watched = {aiming, &aiming->scenes.at(task.scene)};
  return aimed;
}

traces::Trace SetupSystem::draw(const fuzz::Task& task) const {
  return recipe_of(setup_for(task), {.seed = task.seed, .branch = branch_of(task)});
}

runs::Played SetupSystem::play(const runs::Replay& replay) const {
  Setup setup = setup_;
  setup.watched = replay.watched;
  aim::Seen seen;
  std::optional<orders::Steering> steering = replay.steering;
  const traces::RunHow& how = replay.how;
  runs::Played played = described(
      trial::play(setup, {.recipe = &replay.trace,
                          .stop_when_violated = how.stop_when_unsafe,
                          .interrupted = how.heeds_interrupts ? terminal::interrupted : nullptr,
                          .tells = replay.tells,
                          .turn_at_s = how.turn_at_s,
                          .future = how.future,
                          .between = how.between,
                          .from_second_0 = how.from_second_0,
                          .seen = replay.watched ? &seen : nullptr,
                          .drops_trace_that_holds = replay.drops_trace_that_holds,
                          .steering = steering ? &*steering : nullptr}));
  if (replay.watched) {
    played.seen = std::move(seen);
  }
  if (steering) {
    played.order = std::move(steering->record);
  }
  return played;
}

std::shared_ptr<const runs::System> SetupSystem::select(const runs::Selection& selection) const {
  const auto selected = std::make_shared<SetupSystem>(*this);
  Setup& setup = selected->setup_;
  if (selection.has_no_faults) {
    setup.kinds.emplace();
    setup.plan.reset();
  }
  if (selection.plan) {
    setup = with_given_plan(std::move(setup), *selection.plan);
  }
  if (!selection.workload_file.empty()) {
    use_workload(selection.workload_file, setup);
  }
  return selected;
}

runs::PlayedSeed SetupSystem::play_seed(const fuzz::Task& task, bool from_second_0) const {
  if (!task.forks.empty()) {
    return {.result = run_forks(setup_, task)};
  }
  const bool shares_snapshots = task.aimed && aimed_snapshots_;
  if (std::optional<runs::PlayedSeed> played =
          shares_snapshots ? aimed_snapshots_->play(task, aimed_runner()) : std::nullopt) {
    return std::move(*played);
  }
  Setup setup = setup_for(task);
  if (shares_snapshots && task.aimed->faults.empty() && !task.second) {
    setup.on_watched = [&](const aim::Watch& watch) {
      aimed_snapshots_->note_calls(task.seed, watch.told());
    };
  }
  return run_task(task, [&](Play how) {
    how.from_second_0 = from_second_0;
    return trial::play(setup, how);
  });
}

AimedRunner SetupSystem::aimed_runner() const {
  return {.setup_for = std::bind_front(&SetupSystem::setup_for, this), .run = run_task};
}

void SetupSystem::prepare_aimed(const fuzz::Task& task) const {
  if (aimed_snapshots_) {
    aimed_snapshots_->prepare(task, aimed_runner());
  }
}

void SetupSystem::end_aimed() const {
  if (aimed_snapshots_) {
    aimed_snapshots_->end_servers();
  }
}

std::optional<std::uint64_t> SetupSystem::start_up_of(std::uint64_t seed) const {
  Boots* const boots = setup_.boots();
  const std::optional<Boot> boot =
      boots == nullptr ? std::nullopt : boots->boot_of(setup_, {.seed = seed});
  return boot ? std::optional(boot->seed) : std::nullopt;
}

void SetupSystem::prepare_seed(std::uint64_t seed) const {
  prepare_start_up(setup_, {.seed = seed});
}

void SetupSystem::prepare_runs_of(const traces::Trace& trace) const {
  prepare_start_up(setup_, {.recipe = &trace});
}

std::string SetupSystem::where_runs_differ(std::uint64_t seed) const {
  return trial::parting(setup_, seed);
}

commands::FaultSpace SetupSystem::fault_space(std::uint64_t seed) const {
  return fault_space_of(setup_, *this, seed);
}

commands::Replayed SetupSystem::show(const runs::Showing& showing) const {
  return play_and_print(setup_, {.seed = showing.seed, .recipe = showing.trace},
                        {.shown = showing.shown,
                         .evidence = evidence_of(*this),
                         .program = showing.file.empty() ? "" : program,
                         .file = showing.file});
}

// The files in one folder share the folder of their stored traces.
bool SetupSystem::is_of_another(const faults::Json& scenario) const {
  if (!setup_.programs) {
    return false;
  }
  const faults::Json::json_pointer member("/" + setup_.programs->member + "/file");
  if (!scenario.contains(member) || !scenario.at(member).is_string()) {
    return false;
  }
  const std::filesystem::path own = file;
  const auto other = std::filesystem::path(scenario.at(member).get<std::string>()).filename();
  std::error_code error;
  return other != own.filename() && std::filesystem::exists(own.parent_path() / other, error);
}

traces::Trace SetupSystem::read(const std::string& trace_file) const {
  traces::Trace trace = System::read(trace_file);
  if (trace.workload.is_null()) {
    throw faults::InputError(trace_file + ": workload: expected an object with the steps");
  }
  return trace;
}

story::Narration SetupSystem::narration() const { return setup_.narration; }

std::int64_t SetupSystem::start_of_faults_ms(const traces::Trace& trace) const {
  return boot_in(trace.scenario).value_or(Boot()).until.count();
}

std::vector<std::string> SetupSystem::probes() const {
  const std::vector<std::string_view> linked = probe::names();
  std::set<std::string> names(linked.begin(), linked.end());
  for (const runs::Quota& quota : quotas) {
    names.insert(quota.situation);
  }
  return {names.begin(), names.end()};
}

std::optional<std::string> SetupSystem::parting(const terminal::TraceFile& a,
                                                const terminal::TraceFile& b) const {
  const std::string where = trial::parting(setup_, a.trace, b.trace);
  return where.empty() ? "" : "the runs part here: " + where;
}

}  // namespace trial
