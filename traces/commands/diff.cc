// `diff` compares two traces and finds the first event at which their runs differ.
#include "traces/commands/system.h"
#include "traces/text.h"

namespace commands {
namespace {

struct DiffOptions {
  std::string first;
  std::string second;
  bool no_run = false;
};

int run_diff(const System& system, const DiffOptions& options) {
  const traces::Trace a = system.read(options.first);
  const traces::Trace b = system.read(options.second);
  const terminal::Difference found = terminal::difference({options.first, a}, {options.second, b});
  traces::say("{}", found.text);
  if (!options.no_run) {
    const auto parted = system.parting({options.first, a}, {options.second, b});
    if (!parted) {
      return kInterrupted;
    }
    const std::string text = parted->empty() ? "both are the same, event by event" : *parted;
    traces::say("{}", terminal::row("Run again", text));
  }
  return found.two_runs ? kNonDeterminism : kHolds;
}

}  // namespace

void add_diff(CLI::App& program, const System& system, Action& action) {
  auto options = std::make_shared<DiffOptions>();
  CLI::App* diff = program.add_subcommand(
      "diff",
      "Compare the recipes, verdicts and checkpoints of two traces. Then run both again and\n"
      "print the first event at which they differ. The exit code is 4 if both traces have the\n"
      "same recipe but different results, otherwise 0");
  diff->add_option("A", options->first, "A trace that this program has written")->required();
  diff->add_option("B", options->second, "The other trace")->required();
  diff->add_flag("--no-run", options->no_run, "Compare only the files; do not run the traces");
  when_chosen(*diff, action, [&system, options] { return run_diff(system, *options); });
}

}  // namespace commands
