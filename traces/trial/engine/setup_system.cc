#include "traces/trial/engine/setup_system.h"

#include <filesystem>

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/runs/forks.h"
#include "traces/trial/engine/aimed_snapshots.h"
#include "traces/trial/engine/boots.h"
#include "traces/trial/engine/fault_plan.h"
#include "traces/trial/engine/fault_space.h"
#include "traces/trial/engine/playing.h"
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
  about.name = setup_.name;
  about.program = called_as;
  about.scenarios = {{.name = setup_.name}};
  about.reader = scenario_reader(setup_);
  about.narration = std::make_shared<story::Narration>(setup_.narration);
  if (setup_.may_fork) {
    about.forking = setup_.boots() == nullptr ? runs::Forking::replays : runs::Forking::branches;
  }
  if (about.forking == runs::Forking::branches) {
    aimed_snapshots_ = std::make_shared<AimedSnapshots>();
  }
  for (const Sometimes& each : setup_.sometimes) {
    about.quotas.push_back({.situation = each.situation, .percent = each.percent});
  }
}

Setup SetupSystem::setup_for(const fuzz::Task& task) const {
  if (!task.aimed) {
    return setup_;
  }
  Setup aimed =
      with_aimed_plan(setup_, *task.aimed, std::chrono::milliseconds(task.aimed_until_ms));
  aimed.watched = {about.aiming, &about.aiming->scenes.at(task.scene)};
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
  simnet::Journal journal;
  runs::Played played = described(
      trial::play(setup, {.recipe = &replay.trace,
                          .stop_when_violated = how.stop_when_unsafe,
                          .interrupted = how.heeds_interrupts ? terminal::interrupted : nullptr,
                          .tells = replay.tells,
                          .journal = replay.records ? &journal : nullptr,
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
  if (replay.records) {
    played.recording.events = journal.events();
    for (const faults::Json& host : played.trace.scenario.at("hosts")) {
      played.host_names.push_back(host.at("name"));
    }
  }
  if (steering) {
    played.order = std::move(steering->record);
  }
  return played;
}

std::shared_ptr<const runs::System> SetupSystem::select(const runs::Selection& selection) const {
  check_scenarios(selection);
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

// A snapshot that was dropped is not made again for a branch, because branches jump between
// start-ups.
runs::Prepared SetupSystem::prepare(const runs::NextRun& next) const {
  if (const auto* const trace = std::get_if<const traces::Trace*>(&next)) {
    prepare_start_up(setup_, {.recipe = *trace});
    return {};
  }
  const fuzz::Task& task = *std::get<const fuzz::Task*>(next);
  runs::Prepared prepared;
  Boots* const boots = setup_.boots();
  if (const auto boot =
          boots == nullptr ? std::nullopt : boots->boot_of(setup_, {.seed = task.seed})) {
    prepared.start_up = boot->seed;
  }
  if ((task.aimed || task.branch.empty()) && task.forks.empty() && !task.second) {
    prepare_start_up(setup_, {.seed = task.seed});
    if (task.aimed && aimed_snapshots_) {
      prepared.lease = aimed_snapshots_->prepare(task, aimed_runner());
    }
  }
  return prepared;
}

runs::FaultSpace SetupSystem::fault_space(std::uint64_t seed) const {
  return fault_space_of(setup_, *this, seed);
}

}  // namespace trial
