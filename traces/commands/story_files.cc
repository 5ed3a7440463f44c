// `view` and `export` run a trace again, and write its story to a file.
#include <CLI/CLI.hpp>
#include <filesystem>

#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/causes/experiments.h"
#include "traces/causes/explanation.h"
#include "traces/causes/futures.h"
#include "traces/causes/passing_run.h"
#include "traces/causes/rerun.h"
#include "traces/commands/systems.h"
#include "traces/exports/formats.h"
#include "traces/exports/shiviz.h"
#include "traces/findings/own_files.h"
#include "traces/story/window.h"
#include "traces/terminal/words.h"
#include "traces/view/page.h"

namespace commands {
namespace {

struct StoryOptions {
  std::string file;
  std::string output;
  bool force = false;
  std::string futures = "0";  // of `view`
  std::string format;         // of `export`, like the following
  std::string from;
  std::string until;
};

void choose_output(StoryOptions& options, const std::string& ending, FileKind kind) {
  if (options.output.empty()) {
    options.output = std::filesystem::path(options.file).replace_extension(ending);
    options.force = may_renew(options.output, kind, options.force);
  } else {
    options.force = may_replace(options.output, kind, options.force);
  }
  if (std::error_code error; std::filesystem::equivalent(options.output, options.file, error)) {
    throw faults::InputError("--output: expected another file than the trace");
  }
  traces::check_can_save(options.output, options.force, "--output");
}

void warn_of_other_run(const runs::System& system, const Retold& run) {
  if (!run.warning.empty()) {
    traces::say(stderr, "{}: this is not the run of the trace: {}\n", system.about.name,
                run.warning);
  }
}

// Prints only the name of the file, so that a script can open it.
int deliver(const runs::System& system, const StoryOptions& options,
            const std::optional<std::string>& text) {
  if (!text) {
    return not_retold(system, options.file);
  }
  traces::save_text(*text, options.output, options.force, "--output");
  traces::say("{}\n", options.output);
  return kHolds;
}

int run_view(const runs::System& system, StoryOptions options) {
  constexpr std::int64_t kPoints = 24;  // of the curve
  choose_output(options, ".html", FileKind::page);
  const Search search = search_of(options.futures, "--futures");
  const traces::Trace trace = system.read(options.file);
  const bool holds = trace.verdict.outcome == traces::Outcome::holds;
  if (search.budget_s > 0 && holds) {
    throw faults::InputError("--futures: expected the trace of a failure, and the run of " +
                             options.file + " holds");
  }
  const std::vector<Moment> moments = futures_of(system, trace, kPoints, search);
  const auto without = check_causes(system, trace);
  const std::optional<PassingRun> passing = nearest_passing_run(system, trace, without);
  const auto write = [&](Retold& retold, const std::optional<run_diff::Histories>& histories) {
    blame(system, retold, trace, without);
    story::Story& story = retold.story;
    story.recipe.recorded_failure =
        runs::is_failure(trace.verdict) ? verdict_text(trace.verdict) : "";
    fuzz::Evidence evidence = system.about.baseline.evidence;
    traces::add(evidence.blind_spots, retold.blind_spots);
    if (const std::vector<std::string> why = evidence.conclusion(kHolds).reasons(); !why.empty()) {
      story.recipe.gap = why.front();
    }
    if (!story.violations.empty()) {
      compare_with(passing, histories, story, retold.trace.verdict.property);
    }
    for (const Moment& moment : moments) {
      story.futures.push_back({moment.at_s * 1'000'000, moment.failed, moment.tried});
    }
    warn_of_other_run(system, retold);
    return view::page(story);
  };
  return deliver(system, options,
                 retold_with_histories(system, trace, options.file, passing, write));
}

int run_export(const runs::System& system, StoryOptions options) {
  const exports::Format& format = exports::format_named(options.format);
  const Period period(options.from, options.until);
  choose_output(options, "." + options.format, FileKind::exported);
  const auto write = [&](Retold& retold) {
    story::Story& story = retold.story;
    story = story::within(std::move(story), traces::microseconds(period.from),
                          traces::microseconds(period.until));
    warn_of_other_run(system, retold);
    return format.write(story);
  };
  return deliver(system, options, retold(system, system.read(options.file), options.file, write));
}

CLI::App* add_story_command(CLI::App& program, const char* name, const std::string& about,
                            StoryOptions& options) {
  CLI::App* command = program.add_subcommand(
      name, about + "The exit code is 0 if the file was written, whatever the verdict of the run");
  command->add_option("TRACE", options.file, "A trace that this program has written")->required();
  command->add_option("-o,--output", options.output,
                      "The file to write; default: beside the trace, in place of an older one");
  command->add_flag("--force", options.force,
                    "Replace the file if it exists. For a Compose file or a trial, an earlier "
                    "result of this\ncommand is replaced anyway");
  return command;
}

}  // namespace

CLI::App& view_command(CLI::App& program, const Choose& choose, Action& action) {
  auto options = std::make_shared<StoryOptions>();
  CLI::App* view = add_story_command(
      program, "view",
      "Run a trace again and write what happened as one HTML page, which needs no network. It\n"
      "shows the hosts, their messages, the faults, and what led to each violation.\n",
      *options);
  view->add_option(
      "--futures", options->futures,
      "The budget for other futures of a run that fails, such as auto or 20s. The page then\n"
      "shows as a curve when the failure was decided (see explain)");
  when_chosen(
      *view, action, [=] { return choose({.traces = {options->file}}); },
      [options](const Chosen& chosen) { return run_view(*chosen.system, *options); });
  return *view;
}

CLI::App& export_command(CLI::App& program, const Choose& choose, Action& action) {
  auto options = std::make_shared<StoryOptions>();
  const std::string about = fmt::format(
      "Run a trace again and write what happened in the format of another program:\n"
      "  chrome   Trace Event Format, for ui.perfetto.dev and chrome://tracing\n"
      "  shiviz   a log with vector clocks, for ShiViz. Its first line is the expression with\n"
      "           which ShiViz must parse it:\n"
      "           {}\n"
      "           ShiViz can show only some thousand lines, so use --from and --until\n"
      "  jsonl    JSON lines, one per event, message, fault and change of state\n",
      exports::kShivizParser);
  CLI::App* command = add_story_command(program, "export", about, *options);
  command->add_option("--format", options->format, "chrome, shiviz or jsonl")->required();
  command->add_option("--from", options->from, "Leave out what happens before this virtual second");
  command->add_option("--until", options->until,
                      "Leave out what happens after this virtual second");
  when_chosen(
      *command, action, [=] { return choose({.traces = {options->file}}); },
      [options](const Chosen& chosen) { return run_export(*chosen.system, *options); });
  return *command;
}

}  // namespace commands
