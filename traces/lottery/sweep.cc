// `drawproof run --seeds`.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>

#include "faults/input.h"
#include "system/rpc/codec.h"
#include "traces/lottery/commands.h"
#include "traces/lottery/run_tally.h"
#include "traces/lottery/sweep_summary.h"
#include "traces/lottery/trace_of.h"
#include "traces/lottery/universe_subject.h"
#include "traces/version.h"
#include "traces/commands/explain.h"
#include "traces/commands/sweep.h"
#include "traces/fuzz/duration.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace cli {
namespace {

constexpr std::size_t kExplained = 3;  // kinds of failures

// Each run has a process of its own, and the results are taken in the order of their seeds.
class Sweep {
 public:
  explicit Sweep(const RunOptions& options) : options_(options), line_(options.json) {
    if (!options.digests_file.empty()) {
      digests_.open(options.digests_file);
    }
    if (!digests_) {
      throw faults::InputError("--digests: " + options.digests_file + " cannot be written");
    }
  }

  const Summary& run() {
    prepare_workers();
    fuzz::Subject subject;
    subject.run = [this](const fuzz::Task& task) { return run_universe(options_, task); };
    const commands::SweepOptions how{
        .first = options_.range->first,
        .last = options_.range->last,
        .jobs = options_.jobs,
        .repeat_percent = options_.repeat_check ? 100U : 0U,
        .interrupted = terminal::interrupted,
        .hang_after_us = fuzz::parse_duration(options_.hang_after, "--hang-after")};
    findings_ = sweep_seeds(std::move(subject), how, std::bind_front(&Sweep::count, this)).findings;
    line_.clear();
    if (digests_.is_open() && !digests_.flush()) {
      throw faults::InputError("--digests: " + options_.digests_file +
                               " could not be written completely");
    }
    summary_.interrupted = terminal::interrupted();
    summary_.wall_s = std::max(1e-9, line_.elapsed_s());
    if (options_.quota && summary_.runs == options_.range->count()) {
      summary_.missed = properties::missed(*options_.quota, summary_.probes, summary_.runs);
    }
    return summary_;
  }

  // The first trace of each kind of failure.
  std::map<std::string, std::string> to_explain() {
    std::ranges::sort(findings_, {}, &commands::Finding::first);
    std::map<std::string, std::string> texts;
    for (const auto& [cause, message, seeds, first, traces] : findings_) {
      if (options_.explain != "0" && !traces.empty() && texts.size() < kExplained) {
        texts.emplace(cause.property + std::string(to_string(cause.kind)), traces.front());
      }
    }
    return texts;
  }

 private:
  bool count(const fuzz::Done& run, const std::vector<fuzz::Failure>& failures) {
    summary_.add(run, failures);
    if (run.first.result && digests_.is_open()) {
      digests_ << run.first.task.seed << ' ' << traces::hex(run.first.result->digest) << std::endl;
    }
    if (!failures.empty()) {
      line_.clear();
      tell(run, failures);
    }
    line_.show(summary_.runs, options_.range->count(),
               fmt::format("{} runs, {} failed", summary_.runs, summary_.failed));
    return failures.empty() ||
           !(options_.stop_at_first || (run.first.result && stops_on(*run.first.result)));
  }

  bool stops_on(const fuzz::Result& result) const {
    return std::ranges::any_of(result.violated, [this](const std::string& id) {
      return std::ranges::find(options_.stop_on, id) != options_.stop_on.end();
    });
  }

  void tell(const fuzz::Done& run, const std::vector<fuzz::Failure>& failures) {
    const std::uint64_t seed = run.first.task.seed;
    std::FILE* const out = options_.json ? stderr : stdout;
    std::string repeat;
    for (const fuzz::Failure& failure : failures) {
      const fuzz::Kind kind = failure.cause.kind;
      traces::say(out, "seed {}: {}\n", seed, to_string(kind));
      const bool judged = run.first.result && &failure == &failures.front() &&
                          run.first.result->outcome != traces::Outcome::holds;
      const std::vector<std::string> lines =
          judged ? rpc::decode<RunTally>(run.first.result->more).wrong
                 : std::vector<std::string>{failure.message};
      for (const std::string& line : lines) {
        traces::say(out, "  {}\n", line);
      }
      repeat = kind == fuzz::Kind::non_determinism ? " --repeat-check" : repeat;
    }
    traces::say(out, "  {}{}\n", options_.reproduce(seed), repeat);
    keep_trace(run, failures.front(), out);
    std::fflush(out);
  }

  // Writes the trace to a file such as DIR/S3-seed-17.json. If that fails, for instance because the
  // file exists, the sweep prints the error and goes on.
  void keep_trace(const fuzz::Done& run, const fuzz::Failure& failure, std::FILE* out) {
    const std::uint64_t seed = run.first.task.seed;
    const std::string& property = failure.cause.property;
    const std::string kind(to_string(failure.cause.kind));
    if (options_.save_traces.empty()) {
      return;
    }
    const std::string file = (std::filesystem::path(options_.save_traces) /
                              trace_file_name(property.empty() ? kind : property, seed))
                                 .string();
    try {
      traces::save_text(run.first.result ? run.first.result->trace
                                         : trace_of_dead(options_, seed, failure.message),
                        file, options_.force, "--save-traces");
      traces::say(out, "  trace: {}\n", file);
    } catch (const faults::InputError& error) {
      traces::say(stderr, "drawproof: {}\n", error.what());
    }
  }

  const RunOptions& options_;
  std::ofstream digests_;
  Summary summary_;
  std::vector<commands::Finding> findings_;
  terminal::ProgressLine line_;
};

}  // namespace

int run_sweep(const RunOptions& options) {
  Sweep sweep(options);
  if (!options.json) {
    traces::say("drawproof {} ({})  scenario {}  seeds {}..{}{}\n", version(), commit(),
                options.scenario.name, options.range->first, options.range->last,
                options.no_faults ? "  no faults" : "");
    std::fflush(stdout);
  }
  const Summary& summary = sweep.run();
  if (options.json) {
    print_summary_json(options, summary);
  } else {
    print_summary(options, summary);
    for (const auto& [kind, text] : sweep.to_explain()) {
      traces::say("\n{}",
                  keep_and_explain(*lottery_system(options.program), {text}, options.findings,
                                   commands::search_of(options.explain, "--explain")));
    }
  }
  if (summary.worst != kHolds) {
    return summary.worst;
  }
  if (!options.plan_file.empty() && !options.plan->faults.empty() &&
      summary.all_idle(*options.plan)) {
    throw faults::InputError("--plan: " + options.plan_file + ": none of its faults struck");
  }
  const bool missed = summary.missed && !summary.missed->empty();
  return summary.interrupted ? kInterrupted : missed ? kQuotaMissed : kHolds;
}

}  // namespace cli
