#include "traces/lottery/lottery_runner.h"

#include <algorithm>
#include <cstdio>
#include <map>

#include "properties/oracle.h"
#include "system/rpc/codec.h"
#include "traces/commands/explain.h"
#include "traces/lottery/draw_file.h"
#include "traces/lottery/report.h"
#include "traces/lottery/run_tally.h"
#include "traces/lottery/sweep_summary.h"
#include "traces/lottery/trace_of.h"
#include "traces/lottery/universe_subject.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"
#include "traces/version.h"
#include "traces/writer.h"

namespace cli {
namespace {

void check_property_ids(const std::vector<std::string>& ids) {
  const properties::Oracle oracle;
  std::vector<std::string> known;
  for (const auto& property : oracle.properties()) {
    known.emplace_back(property->id());
  }
  for (const std::string& id : ids) {
    if (std::ranges::count(known, id) == 0) {
      throw faults::InputError(fmt::format("--stop-on: there is no property \"{}\"; known: {}", id,
                                           fmt::join(known, ", ")));
    }
  }
}

void print_failed_seed(const RunOptions& runs, const fuzz::Done& run,
                       const std::vector<fuzz::Failure>& failures) {
  const std::uint64_t seed = run.first.task.seed;
  const std::optional<fuzz::Result>& result = run.first.result;
  std::FILE* const out = runs.json ? stderr : stdout;
  std::string repeat;
  for (const fuzz::Failure& failure : failures) {
    const fuzz::Kind kind = failure.cause.kind;
    traces::say(out, "seed {}: {}\n", seed, to_string(kind));
    const bool judged =
        result && &failure == &failures.front() && result->outcome != traces::Outcome::holds;
    const std::vector<std::string> lines = judged ? rpc::decode<RunTally>(result->more).wrong
                                                  : std::vector<std::string>{failure.message};
    for (const std::string& line : lines) {
      traces::say(out, "  {}\n", line);
    }
    repeat = kind == fuzz::Kind::non_determinism ? " --repeat-check" : repeat;
  }
  traces::say(out, "  {}{}\n", runs.reproduce(seed), repeat);
}

// The first trace of each of the earliest kinds of failure.
std::map<std::string, std::string> traces_to_explain(std::vector<commands::Finding> findings) {
  constexpr std::size_t kKindsMax = 3;
  std::ranges::sort(findings, {}, &commands::Finding::first);
  std::map<std::string, std::string> texts;
  for (const commands::Finding& it : findings) {
    if (!it.traces.empty() && texts.size() < kKindsMax) {
      texts.emplace(it.cause.property + std::string(to_string(it.cause.kind)), it.traces.front());
    }
  }
  return texts;
}

class LotteryRunner final : public commands::Runner {
 public:
  LotteryRunner(const commands::System& system, const LotteryOptions& own,
                const commands::RunOptions& options)
      : system_(system), own_(own), options_(options) {
    runs_.program = system.program;
    runs_.scenario_name = own.scenario;
    runs_.plan_file = options.plan_file;
    runs_.workload_file = options.workload_file;
    runs_.no_faults = options.has_no_faults;
    runs_.json = options.shown.json;
    runs_.repeat_check = options.repeats_all;
    runs_.verbose = own.verbose;
    if (options.seeds.empty()) {
      runs_.seed = commands::natural(options.seed, "--seed");
    } else {
      runs_.range = parse_range(options.seeds, "--seeds");
    }
    runs_.read_files();
    check_property_ids(options.stop_on);
    if (!own.quota_file.empty()) {
      quota_ = properties::probe_quota(faults::read_json_file(own.quota_file), own.quota_file,
                                       runs_.scenario.name);
    }
    if (!own.save_draws.empty()) {
      traces::check_can_save(own.save_draws, options.replaces, "--save-draws");
    }
  }

  traces::Trace recipe(std::uint64_t seed) override {
    traces::Trace trace;
    trace.scenario = to_json(runs_.scenario);
    trace.plan = runs_.plan_for(seed);
    trace.workload = to_json(runs_.workload_for(seed));
    return trace;
  }

  std::optional<commands::OneRun> run(std::uint64_t seed) override {
    if (!runs_.json) {
      print_header(runs_);
    }
    const terminal::ProgressLine clock(true);
    played_ = play_once(seed);
    figures_.wall_s = clock.elapsed_s();
    const properties::Report& report = played_.report;
    if (runs_.plan) {
      figures_.blind_spots = blind_spots_of_plan(runs_.recipe(seed).plan, report);
    }
    if (runs_.repeat_check && report.verdict != properties::Verdict::interrupted) {
      compare_with(play_once(seed));
    }
    return commands::OneRun{.trace = std::bind_front(&LotteryRunner::trace, this),
                            .conclude = std::bind_front(&LotteryRunner::conclude, this),
                            .is_plan_idle = runs_.plan && report.whole && !report.idle.empty() &&
                                            report.idle.size() == runs_.plan->faults.size(),
                            .unsaved = save_draws()};
  }

  commands::Swept sweep(const commands::SweepOptions& how, const commands::OnRun& on_run) override {
    if (!runs_.json) {
      traces::say("drawproof {} ({})  scenario {}  seeds {}..{}{}\n", version(), commit(),
                  runs_.scenario.name, how.first, how.last, runs_.no_faults ? "  no faults" : "");
      (void)std::fflush(stdout);
    }
    prepare_workers();
    fuzz::Subject subject;
    subject.run = [this](const fuzz::Task& task) { return run_universe(runs_, task); };
    commands::Swept swept = sweep_seeds(std::move(subject), how, on_run);
    summary_.interrupted = terminal::interrupted();
    if (quota_ && summary_.runs == how.last - how.first + 1) {
      summary_.missed = properties::missed(*quota_, summary_.probes, summary_.runs);
      for (const properties::MissedProbe& probe : *summary_.missed) {
        swept.missed.push_back(probe.name);
      }
    }
    return swept;
  }

  void count(const fuzz::Done& run, const std::vector<fuzz::Failure>& failures) override {
    summary_.add(run, failures);
    if (!failures.empty()) {
      print_failed_seed(runs_, run, failures);
    }
  }

  std::string trace_of_dead(std::uint64_t seed, const std::string& message) override {
    return cli::trace_of_dead(runs_, seed, message);
  }

  bool is_plan_idle(const commands::Swept& /*swept*/) const override {
    return runs_.plan && !runs_.plan->faults.empty() && summary_.all_idle(*runs_.plan);
  }

  int report(const commands::Swept& swept, const commands::SweepEnd& end) override {
    const traces::Conclusion conclusion = traces::decide(end.code, summary_.blind_spots);
    summary_.wall_s = std::max(1e-9, end.took_s);
    if (runs_.json) {
      print_summary_json(runs_, summary_, conclusion);
      return conclusion.exit_code;
    }
    print_summary(runs_, summary_, conclusion);
    if (options_.budget != "0") {
      for (const auto& [kind, text] : traces_to_explain(swept.findings)) {
        traces::say("\n{}", keep_and_explain(text));
      }
    }
    return conclusion.exit_code;
  }

 private:
  Played play_once(std::uint64_t seed) const {
    Playing how{.shown_as = runs_.json ? nullptr : "", .records = runs_.repeat_check};
    if (!own_.save_draws.empty()) {
      how.before = [](properties::Universe& universe) { universe.keep_draw_records(); };
    }
    return play(runs_.recipe(seed), how);
  }

  void compare_with(const Played& again) {
    figures_.repeated = again.report.verdict != properties::Verdict::interrupted;
    figures_.divergence = figures_.repeated ? parting(played_, again) : std::string();
    if (figures_.repeated && figures_.divergence.empty() &&
        played_.report.digest != again.report.digest) {
      figures_.divergence = "same events, different digests";
    }
  }

  // Returns the error, if there is one.
  std::vector<std::string> save_draws() {
    const std::string& file = own_.save_draws;
    try {
      if (!file.empty()) {
        save_draw_records(played_.report.draw_records, file, options_.replaces);
        figures_.notes.push_back(
            fmt::format("Draws          {}, check them with: {} verify-draw {}", file,
                        commands::quoted(runs_.program), commands::quoted(file)));
      }
      return {};
    } catch (const faults::InputError& error) {
      return {error.what()};
    }
  }

  traces::Trace trace() const { return trace_of(runs_.recipe(runs_.seed), played_.report); }

  std::string keep_and_explain(const std::string& trace_text) const {
    return commands::keep_and_explain(system_, {trace_text}, options_.findings,
                                      commands::search_of(options_.budget, "--explain"),
                                      runs_.json);
  }

  int conclude(const std::vector<std::string>& notes) {
    figures_.notes.insert(figures_.notes.end(), notes.begin(), notes.end());
    const int code = exit_code(played_.report.verdict);
    const bool explains = options_.budget != "0" && code != kHolds && code != kInterrupted;
    if (runs_.json) {
      figures_.explanation = explains ? keep_and_explain(to_text(trace())) : "";
      print_json(runs_, played_.report, figures_);
    } else {
      print_report(runs_, played_.report, figures_);
      (void)std::fflush(stdout);
      const std::string why = explains ? keep_and_explain(to_text(trace())) : "";
      traces::say("{}{}", why.empty() ? "" : "\n", why);
    }
    const int decided = conclusion_of(played_.report, figures_).exit_code;
    const bool cut_short = runs_.repeat_check && !figures_.repeated;
    return decided == kHolds && cut_short ? int{kInterrupted} : decided;
  }

  const commands::System& system_;
  const LotteryOptions& own_;
  const commands::RunOptions& options_;
  RunOptions runs_;
  std::optional<properties::ProbeQuota> quota_;  // for this scenario
  Played played_;                                // of --seed, like the figures
  RunFigures figures_;
  Summary summary_;  // of --seeds
};

}  // namespace

std::unique_ptr<commands::Runner> lottery_runner(const commands::System& system,
                                                 const LotteryOptions& own,
                                                 const commands::RunOptions& options) {
  return std::make_unique<LotteryRunner>(system, own, options);
}

}  // namespace cli
