#include "traces/runs/system.h"

#include <algorithm>

#include "traces/commands/words.h"
#include "traces/fuzz/kinship.h"
#include "traces/runs/processes/hang_limit.h"
#include "traces/runs/rerun.h"
#include "traces/runs/subject.h"
#include "traces/story/json.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/this_program.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace runs {

fuzz::Result result_of(const Played& played, bool is_compared) {
  fuzz::Result result = commands::result_of(played.trace.verdict, played.counted, is_compared,
                                            [&] { return played.trace; });
  result.blind_spots = played.blind_spots;
  return result;
}

// This released flag only chooses the conventions, and those of trials are the usual ones.
System::System() { is_trial = true; }

void System::aim_at(aim::Targets targets) {
  aiming = std::make_shared<fuzz::Aiming>(fuzz::Aiming{.scenes = {std::move(targets)}});
  can_aim = true;
}

std::shared_ptr<const System> System::select(const Selection& selection) const {
  if (selection.has_no_faults || selection.plan || !selection.workload_file.empty()) {
    throw faults::InputError(
        "expected none of --no-faults, --plan and --workload, because the "
        "seeds of " +
        name + " draw their whole recipes");
  }
  return borrowed(*this);
}

PlayedSeed System::play_seed(const fuzz::Task& task, bool from_second_0) const {
  Replay replay{.trace = draw(task),
                .how = {.heeds_interrupts = false, .from_second_0 = from_second_0}};
  if (task.aimed) {
    replay.watched = {aiming, &aiming->scenes.at(task.scene)};
  }
  Played played = play(replay);
  return {.result = result_of(played, task.compared), .seen = std::move(played.seen)};
}

commands::FaultSpace System::fault_space(std::uint64_t seed) const {
  commands::FaultSpace space;
  space.recipe = drawn_apart(*this, {.seed = seed});
  space.recipe.plan = {};
  space.bounds = scenarios.front();
  space.bounds_json = {{"scenario", scenarios.front()}};
  space.scope.checked = {"What the system reports."};
  return space;
}

commands::Replayed System::show(const Showing& showing) const {
  const Played played =
      play({.trace = showing.trace == nullptr ? draw({.seed = showing.seed}) : *showing.trace});
  const auto report = [verdict = played.trace.verdict](const std::vector<std::string>& notes) {
    traces::say("{}\n{}", commands::note_line("Run", commands::verdict_text(verdict)),
                rows_of(traces::decide(terminal::exit_code(verdict.outcome))));
    for (const std::string& note : notes) {
      traces::say("{}\n", note);
    }
  };
  return {.outcome = played.trace.verdict.outcome, .compared = played.compared, .report = report};
}

fuzz::Subject System::subject(const std::vector<std::string>& chosen) const {
  return subject_of(select({.scenarios = chosen}));
}

std::function<std::string()> System::run_of(const traces::Trace& trace,
                                            const traces::RunHow& how) const {
  return [this, replay = Replay{.trace = trace, .how = how}] {
    try {
      return traces::to_text(play(replay).trace);
    } catch (const faults::InputError&) {  // it is a trace of other machines
      return std::string();
    }
  };
}

std::optional<std::string> System::tell(const traces::Trace& trace, const std::string& trace_file,
                                        const commands::Retelling& write) const {
  Played played = play({.trace = trace, .how = {.heeds_interrupts = false}, .tells = true});
  commands::Retold run{.story = std::move(played.story).value(),
                       .warning = played.compared.same ? "" : played.compared.text,
                       .trace = played.trace,
                       .outcomes = played.outcomes,
                       .blind_spots = played.blind_spots};
  run.story.recipe.reproduce =
      commands::quoted(program) + " replay " + commands::quoted(trace_file);
  return write(run);
}

std::optional<std::string> System::retold(const traces::Trace& trace, const std::string& trace_file,
                                          const commands::Retelling& write) const {
  return traces::Apart([&] { return tell(trace, trace_file, write).value(); }).wait();
}

std::string System::build() const {
  return name + " " + traces::hex(terminal::hash_of_this_program());
}

std::string System::content_of(const std::string& scenario) const {
  if (scenario != scenarios.front()) {
    throw faults::InputError(
        fmt::format("--scenario: expected {}, got \"{}\"", scenarios.front(), scenario));
  }
  return content;
}

// Subject::trace_of_dead makes it.
std::string System::trace_of_dead(const std::string& /*scenario*/, std::uint64_t /*seed*/,
                                  const std::string& /*message*/) const {
  return {};
}

std::string System::trace_name(const std::string& /*what*/, std::uint64_t seed) const {
  return fmt::format("seed-{}.json", seed);
}

std::string System::reproduce(const fuzz::SeedOf& run, fuzz::Kind /*kind*/) const {
  return fmt::format("{} --seed {}", command.empty() ? commands::quoted(program) + " run" : command,
                     run.seed);
}

// The name of a property is its whole statement.
fuzz::ReportContext System::context(const fuzz::Overview& overview) const {
  fuzz::ReportContext context{.program_version = terminal::commit_in_ci(),
                              .properties = {},
                              .reproduce = {},
                              .folder = "",
                              .source = file};
  const auto add = [&](const auto& properties) {
    for (const std::string& id : properties) {
      if (std::ranges::count(context.properties, id, &fuzz::Rule::id) == 0) {
        context.properties.push_back({id, ""});
      }
    }
  };
  add(overview.evidence.properties);
  for (const fuzz::FindingView& finding : overview.findings) {
    add(properties_of(finding));
  }
  if (context.program_version.empty()) {
    context.program_version = traces::hex(terminal::hash_of_this_program());
  }
  if (place_of) {
    context.place_of = [this](const fuzz::FindingView& finding) {
      try {
        const traces::Trace trace = read(best_trace(finding));
        return place_of(finding, &trace);
      } catch (const faults::InputError&) {
        return place_of(finding, nullptr);
      }
    };
  }
  context.has_case_per_finding = has_signatures;
  return context;
}

// What is judged at the end of a run needs the time after the faults.
void System::prepare_shrinking(traces::Trace& trace, traces::ShrinkingOptions& options) const {
  const std::chrono::seconds end(trace.scenario.at("duration_s").get<std::int64_t>() +
                                 trace.scenario.at("grace_s").get<std::int64_t>());
  options.grace_may_go = std::chrono::microseconds(trace.verdict.at_us) < end;
}

std::string System::sizes(const traces::RecipeSize& /*before*/, const traces::RecipeSize& after,
                          bool whole) const {
  if (whole && !file.empty()) {  // its programs are its workload, so it has no steps
    return after.faults == 0 ? "It fails without faults:\n"
                             : fmt::format("{} fault{} enough:\n", after.faults,
                                           after.faults == 1 ? " is" : "s are");
  }
  const char* const left =
      terminal::interrupted()
          ? "left; it was interrupted before all could be tried"
          : "left; the budget ended before all could be tried (--budget; in fuzz, --shrink)";
  return fmt::format("{} fault{} and {} step{} are {}:\n", after.faults,
                     after.faults == 1 ? "" : "s", after.intents, after.intents == 1 ? "" : "s",
                     whole ? "enough" : left);
}

std::optional<std::string> System::parting(const terminal::TraceFile& a,
                                           const terminal::TraceFile& b) const {
  const std::optional<commands::Rerun> first = rerun(*this, a.trace);
  const std::optional<commands::Rerun> second = rerun(*this, b.trace);
  if (!first || !second) {
    return terminal::interrupted() ? std::nullopt : std::optional<std::string>("a run has died");
  }
  return first->trace.verdict.digest == second->trace.verdict.digest
             ? ""
             : commands::first_difference(first->story, "A", second->story, "B");
}

faults::Json System::present_hosts() const {
  const auto hosts = [this] {
    return story::dumped(draw({.seed = 1}).scenario.value("hosts", faults::Json()));
  };
  return faults::Json::parse(traces::Apart(hosts, hang_limit().seconds()).wait().value_or("null"));
}

const System* as_own(const commands::System& system) {
  return dynamic_cast<const System*>(&system);
}

std::shared_ptr<const System> borrowed(const System& system) {
  return {std::shared_ptr<const System>(), &system};
}

traces::Trace drawn_apart(const System& system, const fuzz::Task& task) {
  const auto draw = [&] { return traces::to_text(system.draw(task)); };
  const std::optional<std::string> text = traces::Apart(draw, hang_limit().seconds()).wait();
  if (!text) {
    throw std::runtime_error("drawing the recipe of a seed has failed; `run --seed` shows why");
  }
  return system.parse(*text);
}

fuzz::Evidence evidence_of(const commands::System& system) {
  const System* const own = as_own(system);
  fuzz::Evidence evidence = own == nullptr ? fuzz::Evidence() : own->evidence;
  evidence.set_checks(system.checks);
  return evidence;
}

std::optional<fuzz::Result> failed_run_of(const commands::System& system) {
  const System* const own = as_own(system);
  return own == nullptr ? std::nullopt : own->failed_run;
}

}  // namespace runs
