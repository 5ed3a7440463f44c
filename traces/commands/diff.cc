// `diff` compares two traces and finds the first event at which their runs differ.
#include "properties/engine/processes/interrupt.h"
#include "properties/engine/runs/divergence.h"
#include "system/text/text.h"
#include "traces/causes/rerun.h"
#include "traces/commands/systems.h"
#include "traces/terminal/difference.h"

#include <CLI/CLI.hpp>

namespace commands {
namespace {

struct DiffOptions {
  std::string first;
  std::string second;
  bool no_run = false;
};

int run_diff(const runs::System& system, const DiffOptions& options) {
  const traces::Trace a = system.read(options.first);
  const traces::Trace b = system.read(options.second);
  const terminal::Difference found = terminal::difference({options.first, a}, {options.second, b});
  if (options.no_run) {
    traces::say("{}{}", found.text,
                terminal::row("Not run", "the verdicts are those in the files"));
    return found.two_runs ? kNonDeterminism : kHolds;
  }
  const std::optional<Rerun> new_a = rerun(system, a);
  const std::optional<Rerun> new_b = rerun(system, b);
  const std::string parted = runs::first_divergence(system, a, b);
  if (terminal::interrupted()) {
    return kInterrupted;
  }
  const auto shown = [](const std::optional<Rerun>& run, traces::Trace trace) {
    trace.verdict =
        run ? run->trace.verdict
            : traces::Verdict{traces::Outcome::aborted, "", "the run died", 0, false, 0, {}};
    return trace;
  };
  traces::say("{}", terminal::verdicts({options.first, shown(new_a, a)},
                                       {options.second, shown(new_b, b)}));
  for (const auto& [name, file, run] : {std::tie("A", a, new_a), std::tie("B", b, new_b)}) {
    if (run && file.verdict.whole && run->trace.verdict != file.verdict) {
      traces::say(
          "{}", terminal::row("Out of date", fmt::format("the file {} has another result: {}", name,
                                                         to_string(file.verdict.outcome))));
    }
  }
  const bool differ = new_a && new_b && !parted.empty();
  traces::say(
      "{}{}{}", found.of_recipes,
      differ ? first_difference(new_a->story, "A", new_b->story, "B") : "",
      terminal::row("Run again", parted.empty() ? "both are the same, event by event" : parted));
  return found.two_runs ? kNonDeterminism : kHolds;
}

}  // namespace

CLI::App& diff_command(CLI::App& program, const Choose& choose, Action& action) {
  auto options = std::make_shared<DiffOptions>();
  CLI::App* diff = program.add_subcommand(
      "diff",
      "Run two traces again, and print their verdicts, how their recipes and checkpoints differ,\n"
      "and the first event at which the runs do. The exit code is 4 if both files have the\n"
      "same recipe but different results, otherwise 0");
  diff->add_option("A", options->first, "A trace that this program has written")->required();
  diff->add_option("B", options->second, "The other trace")->required();
  diff->add_flag("--no-run", options->no_run, "Compare only the files; do not run the traces");
  when_chosen(
      *diff, action, [=] { return choose({.traces = {options->first, options->second}}); },
      [options](const Chosen& chosen) { return run_diff(*chosen.system, *options); });
  return *diff;
}

}  // namespace commands
