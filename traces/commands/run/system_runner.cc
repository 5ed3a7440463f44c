#include "traces/commands/run/system_runner.h"

#include <algorithm>
#include <filesystem>

#include "traces/commands/budget.h"
#include "traces/commands/explain.h"
#include "traces/commands/run/sweep_report.h"
#include "traces/commands/words.h"
#include "traces/runs/rerun.h"
#include "traces/runs/subject.h"
#include "traces/search/seeds/seeds.h"
#include "traces/search/seeds/tally.h"
#include "traces/search/stored/known_findings.h"
#include "traces/story/json.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace commands {
namespace {

constexpr const char* kFirstRun = "a run without faults";

// `on_run` may be empty.
Swept sweep_of_first_run(const fuzz::Result& result, const OnRun& on_run) {
  fuzz::Done done;
  done.first.task.seed = 1;
  done.first.result = result;
  std::vector<fuzz::Failure> failures = failures_of(done);
  if (on_run) {
    on_run(done, failures);
  }
  search::Tally tally;
  tally.add(done, failures);
  Swept swept = tally.swept();
  swept.found_by = kFirstRun;
  for (Finding& finding : swept.findings) {
    finding.found_by = kFirstRun;
  }
  return swept;
}

// Whether a fault has struck at all, although perhaps without effect.
bool has_begun_a_fault(std::uint64_t with_effect, const traces::BlindSpots& spots) {
  return with_effect > 0 || has_kind(spots, traces::BlindSpot::Kind::fault_without_effect);
}

// The machines may depend on the seed.
std::uint64_t first_seed_of(const RunOptions& options) {
  if (!options.seeds.empty()) {
    return parse_range(options.seeds, "--seeds").first;
  }
  return options.seed.empty() ? 1 : natural(options.seed, "--seed");
}

runs::Selection selection_of(const runs::System& system, const RunOptions& options) {
  runs::Selection selection{.scenarios = system.scenarios,
                            .has_no_faults = options.has_no_faults,
                            .workload_file = options.workload_file};
  if (const std::string& file = options.plan_file; !file.empty()) {
    const faults::Json scenario = drawn_apart(system, {.seed = first_seed_of(options)}).scenario;
    selection.plan = faults::plan_from_json(faults::read_json_file(file), file,
                                            system.reader(scenario, "scenario").plan);
  }
  return selection;
}

// What is printed, saved or compared comes from other processes, because a system may keep
// something in static variables.
class SystemRunner final : public Runner {
 public:
  SystemRunner(const runs::System& system, const RunOptions& options)
      : system_(system),
        options_(options),
        selection_(selection_of(system, options)),
        seeds_(system.select(selection_)) {}

  traces::Trace recipe(std::uint64_t seed) override { return drawn_apart(*seeds_, {.seed = seed}); }

  std::optional<OneRun> run(std::uint64_t seed) override {
    const auto first = std::make_shared<traces::Trace>();
    if (!options_.save_as.empty() || options_.repeats_all || selection_.plan) {
      seeds_->prepare_seed(seed);
      const auto text_of_run = [&] {
        return seeds_->play_seed({.seed = seed, .compared = true}, false).result.trace;
      };
      // As the run that is shown, it has no limit of time.
      const std::optional<std::string> text = traces::Apart(text_of_run).wait();
      if (!text) {
        return std::nullopt;
      }
      *first = system_.parse(*text);
    }
    Shown shown = options_.shown;
    shown.verify = options_.repeats_all;
    const Replayed replayed =
        seeds_->show({.seed = seed, .trace = shown.verify ? first.get() : nullptr, .shown = shown});
    const auto conclude = [this, replayed,
                           verify = shown.verify](const std::vector<std::string>& notes) {
      Replayed noted = replayed;
      noted.notes.insert(noted.notes.end(), notes.begin(), notes.end());
      const int code = commands::conclude(std::move(noted), verify);
      return code == kHolds || code == kInconclusive ? report_first_run(code) : code;
    };
    return OneRun{.trace = [first] { return *first; },
                  .conclude = conclude,
                  .is_plan_idle = has_given_faults() && replayed.faults == 0};
  }

  Swept sweep(const SweepOptions& how, const OnRun& on_run) override {
    check_folder_can_be_made(options_.findings, "--findings");
    if (const std::optional<fuzz::Failure>& failure = system_.set_up_failure) {
      return {.seeds = 1,
              .findings = {{.cause = failure->cause,
                            .message = failure->message,
                            .seeds = 1,
                            .first = 1,
                            .traces = {}}}};
    }
    const std::optional<fuzz::Result>& failed = system_.failed_run;
    if (failed && options_.is_free_search) {
      return sweep_of_first_run(*failed, on_run);
    }
    if (!failed && evidence_of(system_).tests_nothing()) {
      return {};
    }
    Swept swept = run_searches(how, on_run);
    if (failed) {
      add(swept, sweep_of_first_run(*failed, {}));
    }
    go_on_until_a_fault(how, on_run, swept);
    return swept;
  }

  std::string trace_of_dead(std::uint64_t seed, const std::string& message) override {
    return subject_of(seeds_).trace_of_dead({.seed = seed}, message);
  }

  bool is_plan_idle(const Swept& swept) const override {
    return has_given_faults() && swept.seeds > 0 &&
           !has_begun_a_fault(swept.faults, swept.blind_spots);
  }

  int report(const Swept& swept, const SweepEnd& end) override {
    return report_sweep(system_, *seeds_, options_, swept, end, before_);
  }

 private:
  // For a seed that has not failed, and has the exit code `of_seed`. Returns that of the command.
  int report_first_run(int of_seed) const {
    const std::optional<fuzz::Result>& failed = system_.failed_run;
    if (!failed) {
      return of_seed;
    }
    const traces::Trace trace = system_.parse(failed->trace);
    const traces::Conclusion conclusion =
        traces::decide(terminal::exit_code(trace.verdict.outcome));
    const std::string file = keep_trace(system_, trace, options_.findings);
    if (options_.shown.json) {
      traces::say("{}\n", story::dumped({{"type", "finding"},
                                         {"found_by", kFirstRun},
                                         {"verdict", to_json(trace.verdict)},
                                         {"trace", file}}));
    } else {
      traces::say("\nThat is the verdict of this seed alone. Found by {}: {}\n{}\n{}", kFirstRun,
                  input::harmless(verdict_text(trace.verdict)), note_line("Trace", file),
                  rows_of(conclusion));
    }
    return conclusion.exit_code;
  }

  Swept run_searches(const SweepOptions& how, const OnRun& on_run) {
    if (std::optional<Swept> regression = replay_stored_traces(how)) {
      return *regression;
    }
    if (options_.aimed_runs == 0 || !seeds_->aiming) {
      return search::sweep(*seeds_, how, on_run);
    }
    const search::AimedSweep& aimed =
        before_.aimed.emplace(search::aim_until_failure(*seeds_, options_.aimed_runs, how, on_run));
    if (!aimed.swept.findings.empty()) {
      return aimed.swept;
    }
    Swept swept = search::sweep(*seeds_, how, on_run);
    add(swept, aimed.swept);
    return swept;
  }

  // A few seeds may all lack a fault that takes effect, and a verdict must not rest on that chance.
  void go_on_until_a_fault(SweepOptions how, const OnRun& on_run, Swept& swept) const {
    constexpr std::uint64_t kMostSeeds = 20;
    fuzz::Evidence evidence = evidence_of(system_);
    evidence.note_faults(swept.faults);
    if (options_.has_no_faults || selection_.plan ||
        !has_kind(evidence.conclusion(kHolds).gaps, traces::BlindSpot::Kind::no_fault)) {
      return;
    }
    while (swept.seeds < kMostSeeds && swept.faults == 0 && swept.findings.empty() &&
           !terminal::interrupted()) {
      how.first = ++how.last;
      ++swept.seeds;
      add(swept, search::sweep(*seeds_, how, on_run));
    }
  }

  // By default they come only before a search, and not before seeds that somebody has named. Null:
  // none of them fails.
  std::optional<Swept> replay_stored_traces(const SweepOptions& how) {
    std::error_code error;
    const bool has_usual = options_.is_free_search && !options_.has_no_faults &&
                           std::filesystem::exists(system_.regressions, error);
    const std::string folder = options_.regressions.value_or(has_usual ? system_.regressions : "");
    if (folder.empty() || !system_.retries_traces) {
      return std::nullopt;
    }
    before_.stored = search::retry_stored_traces(
        system_, {.folder = folder,
                  .findings = options_.findings,
                  .jobs = how.jobs == 0 ? terminal::processors() : how.jobs,
                  .out = options_.shown.json ? stderr : stdout});
    for (const auto& [file, now] : before_.stored) {
      if (const std::optional<fuzz::Cause> cause = cause_of(now.trace.verdict);
          cause && now.result == search::Retried::Result::fails) {
        const std::string found_by = "the stored trace " + file;
        return Swept{.findings = {{.cause = *cause,
                                   .message = now.trace.verdict.message,
                                   .seeds = 1,
                                   .first = now.trace.seed,
                                   .traces = {traces::to_text(now.trace)},
                                   .found_by = found_by}},
                     .found_by = found_by};
      }
    }
    return std::nullopt;
  }

  bool has_given_faults() const { return selection_.plan && !selection_.plan->faults.empty(); }

  const runs::System& system_;
  const RunOptions& options_;
  const runs::Selection selection_;
  const std::shared_ptr<const runs::System> seeds_;
  BeforeSeeds before_;
};

}  // namespace

std::unique_ptr<Runner> runner_of(const runs::System& system, const RunOptions& options) {
  return std::make_unique<SystemRunner>(system, options);
}

}  // namespace commands
