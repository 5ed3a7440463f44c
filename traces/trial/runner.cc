#include "traces/trial/runner.h"

#include <algorithm>
#include <filesystem>
#include <stdexcept>

#include "traces/commands/budget.h"
#include "traces/commands/explain.h"
#include "traces/commands/words.h"
#include "traces/runs/processes/apart.h"
#include "traces/runs/rerun.h"
#include "traces/search/stored/known_findings.h"
#include "traces/story/json.h"
#include "traces/terminal/machine.h"
#include "traces/text.h"
#include "traces/trial/boots.h"
#include "traces/trial/fault_plan.h"
#include "traces/trial/print_run.h"
#include "traces/trial/prover.h"
#include "traces/trial/recipe.h"
#include "traces/trial/sweep.h"
#include "traces/trial/sweep_report.h"
#include "traces/trial/trial_system.h"
#include "traces/writer.h"

namespace trial {
namespace {

// Every other seed would fail in the same way, and take as long.
Swept failed_set_up(const Violation& failure) {
  const fuzz::Cause cause{fuzz::Kind::safety_violated, failure.property, "", ""};
  return {.seeds = 1, .findings = {{cause, failure.what, 1, 1, {}}}};
}

constexpr const char* kFirstRun = "the first run, without faults";

Swept sweep_of_first_run(const std::string& result, const commands::OnRun& on_run) {
  const auto run = [&](const fuzz::Task&) { return fuzz::result_from_text(result).value(); };
  Swept swept = commands::sweep_seeds({.run = run, .program = {}, .request = {}},
                                      {.repeat_percent = 0}, on_run);
  swept.seeds = 0;
  swept.found_by = kFirstRun;
  for (Finding& finding : swept.findings) {
    finding.found_by = kFirstRun;
  }
  return swept;
}

// Whether a fault has struck at all, although perhaps without effect.
bool has_begun_a_fault(std::uint64_t with_effect, const traces::BlindSpots& spots) {
  return with_effect > 0 || std::ranges::count(spots, traces::BlindSpot::Kind::fault_without_effect,
                                               &traces::BlindSpot::kind) > 0;
}

// Source files in one folder share the folder of their traces.
bool is_of_sibling_file(const Source& source, const faults::Json& scenario) {
  const faults::Json::json_pointer member("/" + std::string(source.member) + "/file");
  if (!scenario.contains(member) || !scenario.at(member).is_string()) {
    return false;
  }
  const std::filesystem::path own = source.file;
  const auto name = std::filesystem::path(scenario.at(member).get<std::string>()).filename();
  std::error_code error;
  return name != own.filename() && std::filesystem::exists(own.parent_path() / name, error);
}

// What is printed, saved or compared comes from other processes, because a scene may keep something
// in static variables.
class TrialRunner final : public commands::Runner {
 public:
  TrialRunner(Trial trial, const commands::System& system, const commands::RunOptions& options)
      : trial_(std::move(trial)), system_(system), options_(options) {
    if (options.has_no_faults) {
      trial_.kinds.emplace();
      trial_.plan.reset();
    }
    if (!options.plan_file.empty()) {
      const faults::Plan plan =
          read_plan(options.plan_file, recipe_json(first_seed()).at("scenario"));
      trial_ = with_given_plan(std::move(trial_), plan);
    }
    if (!options.workload_file.empty()) {
      use_workload(options.workload_file);
    }
  }

  traces::Trace recipe(std::uint64_t seed) override {
    const Json json = recipe_json(seed);
    traces::Trace trace;
    trace.scenario = json.at("scenario");
    trace.plan = faults::plan_from_json(json.at("plan"), "plan",
                                        system_.reader(trace.scenario, "scenario").plan);
    trace.workload = json.at("workload");
    return trace;
  }

  std::optional<commands::OneRun> run(std::uint64_t seed) override {
    const auto first = std::make_shared<traces::Trace>();
    const bool is_given_a_plan = !options_.plan_file.empty();
    if (!options_.save_as.empty() || options_.repeats_all || is_given_a_plan) {
      prepare_start_up(trial_, {.seed = seed});
      const auto text_of_run = [&] { return traces::to_text(play(trial_, {.seed = seed}).trace); };
      const std::optional<std::string> text = traces::Apart(text_of_run).wait();
      if (!text) {
        return std::nullopt;
      }
      *first = system_.parse(*text);
    }
    commands::Shown shown = options_.shown;
    shown.verify = options_.repeats_all;
    const commands::Replayed replayed = play_and_print(
        trial_, {.seed = seed, .recipe = shown.verify ? first.get() : nullptr}, shown, "", "");
    const auto conclude = [this, replayed,
                           verify = shown.verify](const std::vector<std::string>& notes) {
      commands::Replayed noted = replayed;
      noted.notes.insert(noted.notes.end(), notes.begin(), notes.end());
      const int code = commands::conclude(std::move(noted), verify);
      return code == commands::kHolds ? report_first_run() : code;
    };
    return commands::OneRun{.trace = [first] { return *first; },
                            .conclude = conclude,
                            .is_plan_idle = has_given_faults() && replayed.faults == 0};
  }

  Swept sweep(const SweepOptions& how, const commands::OnRun& on_run) override {
    commands::check_folder_can_be_made(options_.findings, "--findings");
    if (trial_.source && trial_.source->set_up_failure) {
      return failed_set_up(*trial_.source->set_up_failure);
    }
    if (system_.failed_run.empty()) {
      return search(how, on_run);
    }
    if (options_.is_free_search) {
      return sweep_of_first_run(system_.failed_run, on_run);
    }
    Swept swept = search(how, on_run);
    add(swept,
        sweep_of_first_run(system_.failed_run, [](const auto&, const auto&) { return true; }));
    return swept;
  }

  std::string trace_of_dead(std::uint64_t seed, const std::string& message) override {
    return subject_of(trial_).trace_of_dead({.seed = seed}, message);
  }

  bool is_plan_idle(const Swept& swept) const override {
    return has_given_faults() && !has_begun_a_fault(swept.faults, swept.blind_spots);
  }

  void report(const Swept& swept, const commands::SweepEnd& end) override {
    report_sweep(trial_, system_, options_, swept, end, aimed_, stored_);
  }

 private:
  // For a seed that holds. Returns the exit code.
  int report_first_run() const {
    const std::optional<fuzz::Result> failed = fuzz::result_from_text(system_.failed_run);
    if (!failed) {
      return commands::kHolds;
    }
    const traces::Trace trace = system_.parse(failed->trace);
    const std::string file = keep_trace(system_, trace, options_.findings);
    if (options_.shown.json) {
      traces::say("{}\n", story::dumped({{"type", "finding"},
                                         {"found_by", kFirstRun},
                                         {"verdict", to_json(trace.verdict)},
                                         {"trace", file}}));
    } else {
      traces::say("\nThat is the verdict of this seed alone. Found by {}: {}\n{}\n{}\n", kFirstRun,
                  input::harmless(commands::verdict_text(trace.verdict)),
                  commands::note_line("Trace", file),
                  commands::note_line("Verdict", "DOES NOT HOLD"));
    }
    return terminal::exit_code(trace.verdict.outcome);
  }

  Swept search(const SweepOptions& how, const commands::OnRun& on_run) {
    if (std::optional<Swept> regression = replay_stored_traces(how)) {
      return *regression;
    }
    if (options_.aimed_runs == 0 || !trial_.source || !trial_.source->targets) {
      return trial::sweep(trial_, how, on_run);
    }
    const bool shrinks = commands::search_of(options_.budget, "--explain").budget_s > 0;
    aimed_ = sweep_aimed(trial_,
                         {.most_runs = options_.aimed_runs,
                          .simplifies = shrinks,
                          .repeats_all = how.repeat_percent == 100},
                         how, on_run);
    if (!aimed_->swept.findings.empty()) {
      return aimed_->swept;
    }
    Swept swept = trial::sweep(trial_, how, on_run);
    add(swept, aimed_->swept);
    return swept;
  }

  // By default they come only before a search, and not before seeds that somebody has named. Null:
  // none of them fails.
  std::optional<Swept> replay_stored_traces(const SweepOptions& how) {
    std::error_code error;
    const bool has_usual = options_.is_free_search && !options_.has_no_faults &&
                           std::filesystem::exists(system_.regressions, error);
    const std::string folder = options_.regressions.value_or(has_usual ? system_.regressions : "");
    if (folder.empty() || !trial_.source) {
      return std::nullopt;
    }
    stored_ = retry_stored_traces(
        system_, {.folder = folder,
                  .findings = options_.findings,
                  .jobs = how.jobs == 0 ? terminal::processors() : how.jobs,
                  .out = options_.shown.json ? stderr : stdout,
                  .is_of_another = std::bind_front(is_of_sibling_file, *trial_.source)});
    for (const auto& [file, now] : stored_) {
      if (const std::optional<fuzz::Cause> cause = commands::cause_of(now.trace.verdict);
          cause && now.result == commands::Retried::Result::fails) {
        Swept swept{.findings = {{*cause,
                                  now.trace.verdict.message,
                                  1,
                                  now.trace.seed,
                                  {traces::to_text(now.trace)}}}};
        swept.found_by = swept.findings.front().found_by = "the stored trace " + file;
        return swept;
      }
    }
    return std::nullopt;
  }

  // The machines may depend on the seed.
  std::uint64_t first_seed() const {
    if (!options_.seeds.empty()) {
      return commands::parse_range(options_.seeds, "--seeds").first;
    }
    return options_.seed.empty() ? 1 : commands::natural(options_.seed, "--seed");
  }

  Json recipe_json(std::uint64_t seed) const {
    const auto draw = [&] { return story::dumped(to_json(recipe_of(trial_, {.seed = seed}))); };
    const std::optional<std::string> text = traces::Apart(draw).wait();
    if (!text) {
      throw std::runtime_error("Trial::begin has failed; `run --seed` shows why");
    }
    return Json::parse(*text);
  }

  faults::Plan read_plan(const std::string& file, const Json& scenario) const {
    return faults::plan_from_json(faults::read_json_file(file), file,
                                  system_.reader(scenario, "scenario").plan);
  }

  void use_workload(const std::string& file) {
    std::vector<Step> steps = steps_from(faults::read_json_file(file), file);
    if (!trial_.steps && !steps.empty()) {
      throw faults::InputError(file + ": steps: expected none, because " + trial_.name +
                               " takes no steps; its own programs are its workload");
    }
    trial_.steps = [steps = std::move(steps)](simnet::Random&) { return steps; };
  }

  bool has_given_faults() const {
    return !options_.plan_file.empty() && trial_.plan && !trial_.plan->faults.empty();
  }

  Trial trial_;
  const commands::System& system_;
  const commands::RunOptions& options_;
  std::optional<AimedSweep> aimed_;
  std::vector<commands::StoredTrace> stored_;
};

}  // namespace

commands::Chosen hooks_of(const Trial& trial, const commands::System& system) {
  const auto replay = [&](const traces::Trace& trace, const std::string& file,
                          const commands::Shown& shown) {
    try {
      return play_and_print(trial, {.recipe = &trace}, shown, system.program, file);
    } catch (const faults::InputError& error) {
      throw faults::InputError(file + ": " + error.what());
    }
  };
  return {.system = {std::shared_ptr<const commands::System>(), &system},
          .file = trial.source ? trial.source->file : "",
          .replay = replay,
          .prover = prover_of(trial, system),
          .runner = [&](const commands::RunOptions& options) {
            return std::make_unique<TrialRunner>(trial, system, options);
          }};
}

commands::Chosen chosen_of(Trial trial, const std::string& called_as,
                           const traces::MadeBy& program) {
  struct Owned {
    Trial trial;
    std::unique_ptr<commands::System> system;
  };
  const auto owned = std::make_shared<Owned>(Owned{std::move(trial), nullptr});
  owned->system = system_of(owned->trial, called_as);
  owned->system->version = program.version;
  owned->system->commit = program.commit;
  commands::Chosen chosen = hooks_of(owned->trial, *owned->system);
  chosen.system = {owned, owned->system.get()};
  return chosen;
}

}  // namespace trial
