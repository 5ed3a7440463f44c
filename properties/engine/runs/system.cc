#include "properties/engine/runs/system.h"

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"

namespace runs {

std::vector<std::string> Description::scenario_names() const {
  std::vector<std::string> names;
  names.reserve(scenarios.size());
  for (const Scenario& scenario : scenarios) {
    names.push_back(scenario.name);
  }
  return names;
}

void System::check_scenarios(const Selection& selection) const {
  const std::string& own = about.scenarios.front().name;
  for (const std::string& name : selection.scenarios) {
    if (name != own) {
      throw faults::InputError(fmt::format("--scenario: expected {}, got \"{}\"", own, name));
    }
  }
}

std::shared_ptr<const System> System::select(const Selection& selection) const {
  check_scenarios(selection);
  if (selection.has_no_faults || selection.plan || !selection.workload_file.empty()) {
    throw faults::InputError(
        fmt::format("expected none of --no-faults, --plan and --workload, because the seeds of {} "
                    "draw their whole recipes",
                    about.name));
  }
  return {std::shared_ptr<const System>(), this};
}

PlayedSeed System::play_seed(const fuzz::Task& task, bool from_second_0) const {
  Replay replay{.trace = draw(task),
                .how = {.heeds_interrupts = false, .from_second_0 = from_second_0}};
  if (task.aimed) {
    replay.watched = {about.aiming, &about.aiming->scenes.at(task.scene)};
  }
  Played played = play(replay);
  return {.result = result_of(played, task.compared), .seen = std::move(played.seen)};
}

FaultSpace System::fault_space(std::uint64_t seed) const {
  FaultSpace space;
  space.recipe = drawn_apart(*this, {.seed = seed});
  space.recipe.plan = {};
  space.bounds = about.scenarios.front().name;
  space.bounds_json = {{"scenario", space.bounds}};
  space.scope.checked = {"What the system reports."};
  return space;
}

// What is checked at the end of a run needs the time after the faults.
void System::prepare_shrinking(traces::Trace& trace, traces::ShrinkingOptions& options) const {
  const std::chrono::seconds end(trace.scenario.at("duration_s").get<std::int64_t>() +
                                 trace.scenario.at("grace_s").get<std::int64_t>());
  options.grace_may_go = std::chrono::microseconds(trace.verdict.at_us) < end;
}

traces::Trace System::parse(const std::string& text) const {
  return traces::trace_from_json(faults::parse_json(text, "trace"), "trace", about.reader);
}

traces::Trace System::read(const std::string& file) const {
  traces::Trace trace = traces::read_trace_file(file, about.reader);
  if (about.project && about.project->hide_secrets) {
    about.project->hide_secrets(trace);
  }
  return trace;
}

std::function<std::string()> run_of(const System& system, const traces::Trace& trace,
                                    const traces::RunHow& how) {
  return [&system, replay = Replay{.trace = trace, .how = how}] {
    try {
      return traces::to_text(system.play(replay).trace);
    } catch (const faults::InputError&) {  // it is a trace of other machines
      return std::string();
    }
  };
}

traces::Trace drawn_apart(const System& system, const fuzz::Task& task) {
  const auto draw = [&] { return traces::to_text(system.draw(task)); };
  const std::optional<std::string> text = traces::Apart(draw, hang_limit().seconds()).wait();
  if (!text) {
    throw std::runtime_error("drawing the recipe of a seed has failed; `run --seed` shows why");
  }
  return system.parse(*text);
}

// In another process, because drawing the recipe may be what has hung or crashed.
std::string trace_of_dead(const System& system, const fuzz::Task& task,
                          const std::string& message) {
  const auto draw = [&] {
    traces::Trace trace = system.draw(task);
    trace.verdict.outcome = traces::Outcome::aborted;
    trace.verdict.message = traces::legible(message);
    trace.verdict.whole = false;
    return traces::to_text(trace);
  };
  return traces::Apart(draw, hang_limit().seconds()).wait().value_or("");
}

std::int64_t start_of_faults_ms(const System& system, const traces::Trace& trace) {
  return system.about.reader(trace.scenario, "scenario").faults_from_ms;
}

}  // namespace runs
