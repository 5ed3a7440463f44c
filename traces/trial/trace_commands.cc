#include "traces/trial/trace_commands.h"

#include <algorithm>
#include <filesystem>

#include "traces/exports/formats.h"
#include "traces/fuzz/duration.h"
#include "traces/story/window.h"
#include "traces/terminal/colour.h"
#include "traces/terminal/exit_code.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/paper.h"
#include "traces/text.h"
#include "traces/trial/findings.h"
#include "traces/trial/recipe.h"
#include "traces/writer.h"

namespace trial {
namespace {

using enum terminal::ExitCode;

constexpr const char* kSmall = ".small.json";  // the ending of files with small traces
constexpr double kLongest_s = 1e12;            // longer than any run

// Errors: InputError if it is the trace itself.
std::string file_for(const TraceOptions& options, const std::string& ending) {
  std::error_code error;
  if (std::filesystem::equivalent(options.output, options.trace, error)) {
    throw faults::InputError("--output: expected another file than the trace");
  }
  return options.output.empty()
             ? std::filesystem::path(options.trace).replace_extension(ending).string()
             : options.output;
}

// Writes what was made of the run. `text`: empty if the run died.
int deliver(const Trial& trial, const TraceOptions& options, const std::string& text,
            const std::string& ending) {
  if (text.empty()) {
    traces::say(stderr, "{}: {}: the run died\n", trial.name, options.trace);
    return kAborted;
  }
  const std::string file = file_for(options, ending);
  traces::save_text(text, file, true, "--output");
  traces::say("{}\n", file);
  return kHolds;
}

}  // namespace

traces::Trace read_trace(const Trial& trial, const std::string& file) {
  traces::Trace trace = traces::read_trace_file(file, scenario_reader(trial));
  if (trace.workload.is_null()) {
    throw faults::InputError(file + ": workload: expected an object with the steps");
  }
  return trace;
}

int shrink(const Trial& trial, const TraceOptions& options, const Keeping& keeping) {
  const std::string file = file_for(options, kSmall);
  const traces::Trace trace = read_trace(trial, options.trace);
  const double budget_s =
      static_cast<double>(fuzz::parse_duration(keeping.budget, "--budget")) / 1e6;
  const auto small = make_small(trial, trace, budget_s, keeping.jobs, terminal::interrupted);
  if (!small) {
    traces::say(stderr, "{}: {}: this program does not fail as the trace says\n", trial.name,
                options.trace);
    return kNonDeterminism;
  }
  traces::save(small->trace, file, true, "--output");
  traces::say("{}\n\n{}", size_text(small->trace, small->whole),
              explained_file(trial, small->trace, keeping.program, file));
  return kHolds;
}

int view(const Trial& trial, const TraceOptions& options, const Keeping& keeping) {
  const traces::Trace trace = read_trace(trial, options.trace);
  const std::string text = page(trial, trace, keeping.program + " replay " + options.trace);
  return deliver(trial, options, text, ".html");
}

int replay(const Trial& trial, const TraceOptions& options, const Keeping& /*keeping*/) {
  const traces::Trace trace = read_trace(trial, options.trace);
  return show(trial, {.recipe = &trace}, options.shown);
}

int explain(const Trial& trial, const TraceOptions& options, const Keeping& keeping) {
  const traces::Trace trace = read_trace(trial, options.trace);
  if (keeping.budget != "0" && !options.trace.ends_with(kSmall)) {
    return shrink(trial, options, keeping);
  }
  const std::string why =
      explain(trial, trace, terminal::paper_width(), terminal::wants_colour("auto"));
  if (why.empty()) {
    throw faults::InputError(options.trace + ": its run holds, so there is nothing to explain");
  }
  traces::say("{}", why);
  return kHolds;
}

int export_run(const Trial& trial, const TraceOptions& options, const Keeping& keeping) {
  const exports::Format& format = exports::format_named(options.format);
  check(options.shown);
  const traces::Trace trace = read_trace(trial, options.trace);
  const auto write = [&](const story::Story& story) {
    const auto us = [](double seconds) {
      return static_cast<story::Time_us>(std::min(seconds, kLongest_s) * 1e6);
    };
    return format.write(story::within(story, us(options.shown.from_s), us(options.shown.until_s)));
  };
  const std::string text = drawn(trial, trace, keeping.program + " replay " + options.trace, write);
  return deliver(trial, options, text, "." + options.format);
}

}  // namespace trial
