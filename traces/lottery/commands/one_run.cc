#include "traces/lottery/commands/one_run.h"

#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/commands/explain.h"
#include "traces/commands/run/run.h"
#include "traces/lottery/draw_file.h"
#include "traces/lottery/exit_code.h"
#include "traces/lottery/lottery_system.h"
#include "traces/lottery/report.h"
#include "traces/lottery/trace_of.h"
#include "traces/lottery/universes.h"
#include "traces/terminal/progress.h"

namespace cli {
namespace {

class SeedRun {
 public:
  SeedRun(const RunOptions& run, const commands::RunOptions& options, const std::string& draws_file)
      : runs_(run), options_(options), draws_file_(draws_file) {}

  commands::OneRun run() {
    const std::uint64_t seed = runs_.seed;
    if (!runs_.json) {
      print_header(runs_);
    }
    const terminal::ProgressLine clock(true);
    played_ = play_once(seed);
    figures_.wall_s = clock.elapsed_s();
    const properties::Report& report = played_.report;
    if (runs_.plan) {
      figures_.blind_spots = blind_spots_of_plan(runs_.recipe(seed).plan, report);
      // The report has a row of its own for these.
      std::erase_if(figures_.blind_spots, [](const traces::BlindSpot& it) {
        return it.kind == traces::BlindSpot::Kind::fault_never_struck;
      });
    }
    if (runs_.repeat_check && report.verdict != properties::Verdict::interrupted) {
      compare_with(play_once(seed));
    }
    return commands::OneRun{.trace = std::bind_front(&SeedRun::trace, this),
                            .conclude = std::bind_front(&SeedRun::conclude, this),
                            .is_plan_idle = runs_.plan && report.whole && !report.idle.empty() &&
                                            report.idle.size() == runs_.plan->faults.size(),
                            .unsaved = save_draws()};
  }

  const runs::System& system() const { return *system_; }

 private:
  Played play_once(std::uint64_t seed) const {
    Playing how{.shown_as = runs_.json ? nullptr : "", .records = runs_.repeat_check};
    if (!draws_file_.empty()) {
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
    const std::string& file = draws_file_;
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
    return commands::keep_and_explain(*system_, {trace_text}, options_.findings,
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

  const RunOptions& runs_;
  const commands::RunOptions& options_;
  const std::string& draws_file_;
  const std::shared_ptr<const runs::System> system_ = lottery_system(runs_.program);
  Played played_;
  RunFigures figures_;
};

}  // namespace

int run_one_seed(const RunOptions& run, const commands::RunOptions& options,
                 const std::string& draws_file) {
  if (!draws_file.empty()) {
    traces::check_can_save(draws_file, options.replaces, "--save-draws");
  }
  SeedRun seed(run, options, draws_file);
  return commands::finish_run(seed.system(), seed.run(), options);
}

}  // namespace cli
