// `drawproof explain` says in a few lines why the run of a trace fails. It first makes the trace
// small, so that what is left matters.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>

#include "traces/cli/command.h"
#include "traces/cli/exit_code.h"
#include "traces/cli/explanation.h"
#include "traces/cli/run_options.h"
#include "traces/cli/shrink.h"
#include "traces/cli/story_of.h"
#include "traces/cli/trace_of.h"
#include "traces/cli/waits.h"
#include "traces/fuzz/duration.h"
#include "traces/reader.h"
#include "traces/terminal/colour.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/machine.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"

namespace cli {
namespace {

constexpr std::size_t kBriefly = 8;  // steps
constexpr std::size_t kAtLength = 25;
constexpr std::size_t kWaits = 8;     // places in the source, when something did not happen in time
constexpr std::size_t kFewWaits = 3;  // otherwise

struct ExplainOptions {
  std::string program;
  std::string file;
  std::string budget = "20s";  // for shrinking, and as much again for other futures
  std::string out;
  std::string color = "auto";
  bool brief = false;
  bool json = false;
};

struct Null {
  Null() : file(std::fopen("/dev/null", "w")) {}
  ~Null() { std::fclose(file); }
  Null(const Null&) = delete;
  Null& operator=(const Null&) = delete;
  std::FILE* const file;
};

// The file with the small trace; the trace itself when it cannot be made smaller.
std::string smaller(const ExplainOptions& options, bool& whole) {
  if (options.budget == "0") {
    return options.file;
  }
  const Null nowhere;
  ShrinkCommand command;
  command.program = options.program;
  command.file = options.file;
  command.out = options.out.empty() ? commands::small_file(options.file) : options.out;
  command.budget = options.budget;
  command.force = true;
  command.report = nowhere.file;
  command.whole = &whole;
  return shrink_file(command) == kHolds ? command.out : std::string();
}

std::vector<Moment> look_at_futures(const ExplainOptions& options, const traces::Trace& trace) {
  const auto budget_s = static_cast<double>(fuzz::parse_duration(options.budget, "--budget")) / 1e6;
  terminal::ProgressLine line(options.json);
  FuturesOptions futures;
  futures.until_s = trace.verdict.at_us / 1'000'000;
  futures.jobs = terminal::processors();
  futures.stop = [&] {
    line.show(static_cast<std::uint64_t>(line.elapsed_s() * 1000),
              static_cast<std::uint64_t>(budget_s * 1000), "other futures");
    return terminal::interrupted() || line.elapsed_s() > budget_s;
  };
  return futures_of(trace, futures);
}

int run_explain(const ExplainOptions& options) {
  bool whole = true;
  const std::string file = smaller(options, whole);
  if (file.empty()) {
    return terminal::interrupted() ? kInterrupted : kNonDeterminism;
  }
  const traces::Trace trace = traces::read_trace_file(file, read_scenario);
  const bool asks = options.budget != "0" && !options.brief;
  std::vector<Moment> moments = asks ? look_at_futures(options, trace) : std::vector<Moment>();
  const std::optional<Retold> retold = story_of(file, options.program);
  if (!retold) {
    return kInterrupted;
  }
  if (retold->story.violations.empty() && options.json) {
    traces::say("{{\"holds\": true, \"steps\": []}}\n");
    return kHolds;
  }
  if (retold->story.violations.empty()) {
    throw faults::InputError(file + ": its run holds, so there is nothing to explain" +
                             origin_of(trace));
  }
  Explanation explanation =
      explanation_of(retold->story, trace.verdict.property, options.brief ? kBriefly : kAtLength);
  explanation.moments = std::move(moments);
  if (!options.brief) {
    const std::size_t most = explanation.property.starts_with('L') ? kWaits : kFewWaits;
    explanation.waits = waits_text(retold->waits, explanation.hosts, most);
  }
  if (options.json) {
    faults::Json json = to_json(explanation);
    json["trace"] = file;
    traces::say("{}\n", json.dump(2, ' ', false, faults::Json::error_handler_t::replace));
    return kHolds;
  }
  if (options.brief) {
    traces::say("The smallest run found that fails in the same way:\n\n");
  }
  traces::say("{}\n",
              to_text(explanation, terminal::paper_width(), terminal::wants_colour(options.color)));
  const std::string faults = explanation.faults == 0 ? "no fault is needed"
                             : !whole                ? std::to_string(explanation.faults) +
                                            " faults are left; with more time, fewer may be enough"
                             : explanation.faults == 1
                                 ? "one fault is enough"
                                 : std::to_string(explanation.faults) + " faults struck";
  traces::say("See it         {} view {}   ({})\n", quoted(options.program), quoted(file), faults);
  return kHolds;
}

}  // namespace

void add_explain(CLI::App& program, const std::string& called_as, Action& action) {
  auto options = std::make_shared<ExplainOptions>();
  options->program = called_as;
  CLI::App* explain = program.add_subcommand(
      "explain",
      "Say why the run of a trace fails: what is wrong, the steps that led to it, and when it was\n"
      "decided. The trace is made small first, and written beside the original one");
  explain->add_option("TRACE", options->file, "A trace, as written by run --save-trace")
      ->required();
  explain
      ->add_option("--budget", options->budget,
                   "How long to make the trace smaller, and how long to try other futures; 0: do\n"
                   "neither")
      ->capture_default_str();
  explain->add_option("-o,--out", options->out,
                      "The file for the small trace; default: NAME.small.json for NAME.json");
  explain->add_flag("--brief", options->brief,
                    "Only the steps that matter most, and no other futures");
  explain->add_option("--color", options->color, "auto, always or never, as for replay")
      ->capture_default_str();
  explain->add_flag("--json", options->json, "Print JSON");
  // For other commands, which let a process of its own explain their failures.
  explain->add_option("--called-as", options->program)->group("");
  explain->callback([options, &action] {
    action = [options] {
      terminal::catch_interrupts();
      return run_explain(*options);
    };
  });
}

}  // namespace cli
