#include "traces/trial/trial_system.h"

#include <filesystem>

#include "system/probe/probe.h"
#include "traces/commands/words.h"
#include "traces/fuzz/kinship.h"
#include "traces/story/json.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/this_program.h"
#include "traces/text.h"
#include "traces/trial/boots.h"
#include "traces/trial/parting.h"
#include "traces/trial/play.h"
#include "traces/trial/recipe.h"
#include "traces/trial/sweep.h"
#include "traces/writer.h"

namespace trial {
namespace {

// The file that defines the trial, relative to the working folder if it is below it. Empty: it is
// not on this machine, or the trial was made without braces.
std::string source_of(const Trial& trial) {
  namespace fs = std::filesystem;
  if (trial.source) {
    return trial.source->file;
  }
  std::error_code error;
  const fs::path file = fs::canonical(trial.defined_at.file_name(), error);
  if (error || file.string().ends_with("traces/trial/trial.h")) {
    return {};
  }
  const fs::path relative = file.lexically_relative(fs::current_path(error));
  return relative.empty() || *relative.begin() == ".." ? file.string() : relative.string();
}

struct TrialSystem final : commands::System {
  explicit TrialSystem(const Trial& tried) : trial(tried) {}

  std::string build() const override {
    return name + " " + traces::hex(terminal::hash_of_this_program());
  }
  std::string content_of(const std::string& scenario) const override {
    if (scenario != trial.name) {
      throw faults::InputError("--scenario: expected " + trial.name + ", got \"" + scenario + "\"");
    }
    return trial.source ? trial.source->content : trial.about;
  }
  fuzz::Subject subject(const std::vector<std::string>&) const override {
    return subject_of(trial);
  }
  void prepare_runs_of(const traces::Trace& trace) const override {
    prepare_start_up(trial, {.recipe = &trace});
  }
  std::function<std::string()> run_of(const traces::Trace& trace,
                                      const traces::RunHow& how) const override {
    return [this, trace, how] {
      try {
        const Play again{.recipe = &trace,
                         .stop_when_violated = how.stop_when_unsafe,
                         .interrupted = how.heeds_interrupts ? terminal::interrupted : nullptr,
                         .turn_at_s = how.turn_at_s,
                         .future = how.future,
                         .between = how.between,
                         .from_second_0 = how.from_second_0};
        return traces::to_text(play(trial, again).trace);
      } catch (const faults::InputError&) {  // it is a trace of other machines
        return std::string();
      }
    };
  }
  traces::Trace read(const std::string& file) const override {
    traces::Trace trace = System::read(file);
    if (trace.workload.is_null()) {
      throw faults::InputError(file + ": workload: expected an object with the steps");
    }
    if (trial.source && trial.source->on_read) {
      trial.source->on_read(trace);
    }
    return trace;
  }
  std::optional<std::string> retold(const traces::Trace& trace, const std::string& file,
                                    const commands::Retelling& write) const override {
    const auto tell = [&] {
      Played played = play(trial, {.recipe = &trace, .tells = true});
      commands::Retold run{std::move(*played.story),
                           played.compared.same ? "" : played.compared.text,
                           {},
                           played.trace,
                           played.outcomes,
                           played.blind_spots};
      run.story.recipe.reproduce = commands::quoted(program) + " replay " + commands::quoted(file);
      return write(run);
    };
    return traces::Apart(tell).wait();
  }
  story::Narration narration() const override {
    story::Narration own = trial.narration;
    if (!own.kind) {  // an empty narration would give its events the words of release 0.2.0
      own.kind = [](std::string_view) { return story::EventKind(); };
    }
    return own;
  }
  std::string advice_for(const traces::Trace& trace) const override {
    return trial.source && trial.source->advice ? trial.source->advice(trace) : "";
  }
  std::int64_t start_of_faults_ms(const traces::Trace& trace) const override {
    return boot_in(trace.scenario).value_or(Boot()).until.count();
  }
  faults::Json present_hosts() const override {
    const auto draw = [this] { return story::dumped(recipe_of(trial, {}).scenario.at("hosts")); };
    return faults::Json::parse(traces::Apart(draw).wait().value_or("null"));
  }
  // For a trial, Subject::trace_of_dead makes it.
  std::string trace_of_dead(const std::string&, std::uint64_t, const std::string&) const override {
    return {};
  }
  std::string trace_name(const std::string&, std::uint64_t seed) const override {
    return "seed-" + std::to_string(seed) + ".json";
  }
  std::string reproduce(const fuzz::SeedOf& run, fuzz::Kind) const override {
    return (trial.source ? trial.source->command : commands::quoted(program) + " run") +
           " --seed " + std::to_string(run.seed);
  }
  // What must hold stands in the scene, so a trial in C++ knows only the violated properties by
  // name. The name of a check in a source file is its whole statement.
  fuzz::ReportContext context(const fuzz::Overview& overview) const override {
    fuzz::ReportContext context{terminal::commit_in_ci(), {}, {}, ""};
    const std::string about =
        trial.about.empty() ? "must hold in the trial " + trial.name : trial.about;
    const auto add = [&](const auto& properties) {
      for (const std::string& id : properties) {
        if (std::ranges::count(context.properties, id, &fuzz::Rule::id) == 0) {
          context.properties.push_back({id, trial.source ? "" : about});
        }
      }
    };
    add(overview.evidence.properties);
    for (const fuzz::FindingView& finding : overview.findings) {
      add(properties_of(finding));
    }
    if (trial.source) {
      context.program_version = trial.source->version;
    } else if (context.program_version.empty()) {
      context.program_version = traces::hex(terminal::hash_of_this_program());
    }
    if (trial.source && trial.source->place_of) {
      context.place_of = [this](const fuzz::FindingView& finding) {
        try {
          const traces::Trace trace = read(best_trace(finding));
          return trial.source->place_of(finding, &trace);
        } catch (const faults::InputError&) {
          return trial.source->place_of(finding, nullptr);
        }
      };
    }
    context.has_case_per_finding = has_signatures;
    context.source = source_of(trial);
    context.line = context.source.empty() || trial.source ? 1 : trial.defined_at.line();
    return context;
  }
  std::vector<std::string> probes() const override {
    const std::vector<std::string_view> linked = probe::names();
    std::set<std::string> names(linked.begin(), linked.end());
    for (const Sometimes& each : trial.sometimes) {
      names.insert(each.situation);
    }
    return {names.begin(), names.end()};
  }
  void prepare_shrinking(traces::Trace& trace, traces::ShrinkingOptions& options) const override {
    const auto end = lasts(trace.scenario) + calm(trace.scenario);
    options.grace_may_go = std::chrono::microseconds(trace.verdict.at_us) < end;
    if (trial.simpler) {
      options.simplifier.forms = [this](const Json& step) {
        Json workload = workload_of({});
        workload.at("steps").push_back(step);
        const Json forms =
            workload_of(trial.simpler(steps_from(workload, "workload").front())).at("steps");
        return std::vector<Json>(forms.begin(), forms.end());
      };
    }
  }
  std::string sizes(const traces::RecipeSize&, const traces::RecipeSize& after,
                    bool whole) const override {
    if (trial.source && whole) {  // it has no steps
      return after.faults == 0 ? "It fails without faults:\n"
                               : fmt::format("{} fault{} enough:\n", after.faults,
                                             after.faults == 1 ? " is" : "s are");
    }
    return fmt::format(
        "{} fault{} and {} step{} are {}:\n", after.faults, after.faults == 1 ? "" : "s",
        after.intents, after.intents == 1 ? "" : "s",
        whole ? "enough"
        : terminal::interrupted()
            ? "left; it was interrupted before all could be tried"
            : "left; the budget ended before all could be tried (--budget; in fuzz, --shrink)");
  }
  std::optional<std::string> parting(const terminal::TraceFile& a,
                                     const terminal::TraceFile& b) const override {
    const std::string where = trial::parting(trial, a.trace, b.trace);
    return where.empty() ? "" : "the runs part here: " + where;
  }

  const Trial& trial;
};

}  // namespace

fuzz::Evidence evidence_of(const Trial& trial) {
  if (!trial.source) {
    return {};
  }
  fuzz::Evidence evidence = trial.source->evidence;
  evidence.set_checks(trial.source->checks, trial.source->warnings);
  return evidence;
}

std::unique_ptr<commands::System> system_of(const Trial& trial, const std::string& called_as) {
  auto system = std::make_unique<TrialSystem>(trial);
  system->name = trial.source ? "drawproof" : trial.name;
  system->has_slow_runs = trial.source.has_value();
  system->has_signatures = trial.source.has_value();
  system->checks = trial.source ? trial.source->checks : std::nullopt;
  system->warnings = trial.source ? trial.source->warnings : system->warnings;
  if (trial.source) {
    system->evidence = evidence_of(trial);
    system->failed_run = trial.source->failed_run;
  }
  system->shrink_budget = system->has_slow_runs ? "faults" : system->shrink_budget;
  system->program = called_as;
  system->scenarios = {trial.name};
  system->reader = scenario_reader(trial);
  system->may_fork = trial.may_fork;
  system->can_aim = trial.source && trial.source->targets;
  system->is_trial = true;
  system->retries_traces = trial.source.has_value();
  system->has_changed = trial.source && trial.source->has_changed;
  system->regressions = trial.source ? trial.source->regressions : "";
  system->keeps_files_of_others = trial.source.has_value();
  return system;
}

}  // namespace trial
