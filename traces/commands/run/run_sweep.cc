// `run --seeds`. Each run has a process of its own, and the results are taken in the order of their
// seeds.
#include <algorithm>
#include <filesystem>
#include <fstream>

#include "traces/commands/own_files.h"
#include "traces/commands/run/run.h"
#include "traces/commands/words.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace commands {
namespace {

class SweepCommand {
 public:
  SweepCommand(const System& system, Runner& runner, const RunOptions& options)
      : system_(system),
        runner_(runner),
        options_(options),
        range_(parse_range(options.seeds, "--seeds")),
        line_(
            std::make_unique<terminal::ProgressLine>(options.shown.json && !system.has_slow_runs)) {
    if (!options.traces_folder.empty()) {
      make_folder(options.traces_folder, "--save-traces");
    }
    if (!options.digests_file.empty()) {
      open_digests(options.digests_file);
    }
  }

  int run() {
    SweepOptions how = options_.sweep;
    how.first = range_.first;
    how.last = range_.last;
    how.repeat_percent = options_.repeats_all ? 100 : how.repeat_percent;
    how.interrupted = terminal::interrupted;
    how.progress = std::bind_front(&SweepCommand::show_progress, this);
    const Swept swept = runner_.sweep(how, std::bind_front(&SweepCommand::take, this));
    line_->clear();
    if (digests_.is_open() && !digests_.flush()) {
      throw faults::InputError("--digests: " + options_.digests_file +
                               " could not be written completely");
    }
    if (!options_.stop_on.empty() && failed_ != 0 && !has_met_awaited_) {
      traces::say(stderr, "{}: --stop-on: seeds have failed, but none has violated \"{}\"\n",
                  system_.name, fmt::join(options_.stop_on, "\" or \""));
    }
    const int code = runner_.report(
        swept,
        {.code = exit_code_of(swept), .seeds_asked = range_.count(), .took_s = clock_.elapsed_s()});
    if (code == kUsage) {
      throw faults::InputError("--plan: " + options_.plan_file + ": none of its faults struck");
    }
    return code;
  }

 private:
  void open_digests(const std::string& file) {
    if (!may_renew(system_, file, FileKind::digests, options_.replaces)) {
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
    if (system_.has_slow_runs && !std::exchange(has_begun_, true)) {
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
    runner_.count(run, failures);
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
    const std::string text =
        run.result ? run.result->trace : runner_.trace_of_dead(seed, failure.message);
    if (text.empty()) {
      return;
    }
    const fuzz::Cause& cause = failure.cause;
    const std::string what =
        cause.property.empty() ? std::string(to_string(cause.kind)) : cause.property;
    const std::string file =
        std::filesystem::path(options_.traces_folder) / system_.trace_name(what, seed);
    try {
      traces::save_text(text, file, options_.replaces, "--save-traces");
      traces::say(options_.shown.json ? stderr : stdout, "  trace: {}\n", file);
    } catch (const faults::InputError& error) {
      traces::say(stderr, "{}: {}\n", system_.name, error.what());
    }
  }

  int exit_code_of(const Swept& swept) const {
    const auto kind_of = [](const Finding& it) { return it.cause.kind; };
    const int code = terminal::worst_exit_code(swept.findings | std::views::transform(kind_of));
    if (code != kHolds) {
      return code;
    }
    if (terminal::interrupted()) {
      return kInterrupted;
    }
    if (runner_.is_plan_idle(swept)) {
      return kUsage;
    }
    return swept.missed.empty() ? kHolds : kQuotaMissed;
  }

  const System& system_;
  Runner& runner_;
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

int run_sweep(const System& system, Runner& runner, const RunOptions& options) {
  return SweepCommand(system, runner, options).run();
}

}  // namespace commands
