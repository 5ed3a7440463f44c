#include "traces/commands/run/run_sweep.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/runs/exit_code.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/commands/run/sweep_report.h"
#include "traces/findings/own_files.h"
#include "traces/findings/trace_files.h"
#include "traces/terminal/progress.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

// Only a system with a catalogue of properties can tell a misspelt one.
void check_awaited(const runs::Description& system, const std::vector<std::string>& awaited) {
  std::vector<std::string> known;
  known.reserve(system.properties.size());
  for (const runs::Property& property : system.properties) {
    known.push_back(property.id);
  }
  for (const std::string& id : awaited) {
    if (!known.empty() && std::ranges::count(known, id) == 0) {
      throw faults::InputError(fmt::format("--stop-on: there is no property \"{}\"; known: {}", id,
                                           fmt::join(known, ", ")));
    }
  }
}

class SweepCommand {
 public:
  SweepCommand(const SweptSystem& tested, const RunOptions& options)
      : tested_(tested),
        system_(tested.system),
        options_(options),
        range_(parse_range(options.seeds, "--seeds")),
        line_(std::make_unique<terminal::ProgressLine>(options.shown.json &&
                                                       !system_.about.has_slow_runs())) {
    if (!options.findings.empty()) {
      check_folder_can_be_made(options.findings, "--findings");
    }
    if (!options.traces_folder.empty()) {
      make_folder(options.traces_folder, "--save-traces");
    }
    if (!options.digests_file.empty()) {
      open_digests(options.digests_file);
    }
  }

  int run() {
    search::SweepOptions how = options_.sweep;
    how.first = range_.first;
    how.last = range_.last;
    how.repeat_percent = options_.repeats_all ? 100 : how.repeat_percent;
    how.interrupted = terminal::interrupted;
    how.progress = std::bind_front(&SweepCommand::show_progress, this);
    const SweepResult result =
        run_searches(tested_, options_, how, std::bind_front(&SweepCommand::take, this));
    line_->clear();
    if (digests_.is_open() && !digests_.flush()) {
      throw faults::InputError("--digests: " + options_.digests_file +
                               " could not be written completely");
    }
    if (!options_.stop_on.empty() && failed_ != 0 && !has_met_awaited_) {
      traces::say(stderr, "{}: --stop-on: seeds have failed, but none has violated \"{}\"\n",
                  system_.about.name, fmt::join(options_.stop_on, "\" or \""));
    }
    const int code = report_sweep(tested_, options_, result,
                                  {.code = exit_code_of(result.swept),
                                   .seeds_asked = range_.count(),
                                   .took_s = clock_.elapsed_s()});
    if (code == kUsage) {
      throw faults::InputError("--plan: " + options_.plan_file + ": none of its faults struck");
    }
    return code;
  }

 private:
  void open_digests(const std::string& file) {
    if (!may_renew(file, FileKind::digests, options_.replaces)) {
      traces::check_can_save(file, false, "--digests");
    }
    digests_.open(file);
    if (!digests_) {
      throw faults::InputError("--digests: " + file + " cannot be written");
    }
  }

  void show_progress(std::uint64_t done) {
    const std::string text = fmt::format("{} seeds, {} failed; running seed {}", done, failed_,
                                         std::min(range_.first + done, range_.last));
    if (system_.about.has_slow_runs() && !std::exchange(has_begun_, true)) {
      // What came before the seeds must not count for their ETA.
      line_ = std::make_unique<terminal::ProgressLine>(false);
      line_->announce(done, range_.count(), text);
    } else {
      line_->show(done, range_.count(), text);
    }
  }

  // False ends the sweep.
  bool take(const fuzz::Done& run, const std::vector<fuzz::Failure>& failures) {
    if (!failures.empty() || options_.prints_digests) {
      line_->clear();
    }
    const std::optional<fuzz::Result>& result = run.first.result;
    if (result) {
      write_digest(fmt::format("{} {}\n", run.first.task.seed, traces::hex(result->digest)));
    }
    if (failures.empty()) {
      return true;
    }
    ++failed_;
    if (!options_.traces_folder.empty()) {
      save_trace(run.first, failures.front());
    }
    (void)std::fflush(stdout);
    has_met_awaited_ = result && std::ranges::find_first_of(result->violated, options_.stop_on) !=
                                     result->violated.end();
    return !options_.stops_at_first && !has_met_awaited_;
  }

  void write_digest(const std::string& line) {
    if (options_.prints_digests) {
      traces::say("{}", line);
    }
    if (digests_.is_open()) {
      digests_ << line << std::flush;
    }
  }

  // If that fails, for instance because the file exists, the sweep prints the error and goes on.
  void save_trace(const fuzz::Ending& run, const fuzz::Failure& failure) {
    const std::uint64_t seed = run.task.seed;
    const std::string text = run.result
                                 ? run.result->trace
                                 : runs::trace_of_dead(tested_.seeds, run.task, failure.message);
    if (text.empty()) {
      return;
    }
    const std::string file =
        std::filesystem::path(options_.traces_folder) /
        trace_file_name(system_.about, {.folder = "", .cause = failure.cause, .seed = seed});
    try {
      traces::save_text(text, file, options_.replaces, "--save-traces");
      traces::say(options_.shown.json ? stderr : stdout, "  trace: {}\n", file);
    } catch (const faults::InputError& error) {
      traces::say(stderr, "{}: {}\n", system_.about.name, error.what());
    }
  }

  // A fault that had no effect has struck all the same.
  bool is_plan_idle(const search::Swept& swept) const {
    return tested_.plan && !tested_.plan->faults.empty() && swept.seeds > 0 && swept.faults == 0 &&
           !has_kind(swept.blind_spots, traces::BlindSpot::Kind::fault_without_effect);
  }

  int exit_code_of(const search::Swept& swept) const {
    const auto kind_of = [](const search::Finding& it) { return it.cause.kind; };
    const int code = terminal::worst_exit_code(swept.findings | std::views::transform(kind_of));
    if (code != kHolds) {
      return code;
    }
    if (terminal::interrupted()) {
      return kInterrupted;
    }
    if (is_plan_idle(swept)) {
      return kUsage;
    }
    return swept.missed.empty() ? kHolds : kQuotaMissed;
  }

  const SweptSystem& tested_;
  const runs::System& system_;
  const RunOptions& options_;
  const SeedRange range_;
  const terminal::ProgressLine clock_{true};
  std::unique_ptr<terminal::ProgressLine> line_;
  std::ofstream digests_;
  std::uint64_t failed_ = 0;  // seeds
  bool has_begun_ = false;
  bool has_met_awaited_ = false;  // a property of --stop-on
};

}  // namespace

int run_sweep(const SweptSystem& tested, const RunOptions& options) {
  check_awaited(tested.system.about, options.stop_on);
  return SweepCommand(tested, options).run();
}

}  // namespace commands
