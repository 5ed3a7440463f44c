#include "traces/commands/shrink.h"

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/commands/explain.h"
#include "traces/commands/systems.h"
#include "traces/findings/own_files.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/system_words.h"
#include "traces/terminal/words.h"

#include <CLI/CLI.hpp>
#include <filesystem>

namespace commands {
namespace {

struct ShrinkCommand {
  std::vector<std::string> files;
  std::string out;
  std::string budget;
  Search search;
  bool force = false;
};

// Where a failure is hard to make small, another run of it may be easy, so they share the budget.
int run_shrink(const runs::System& system, ShrinkCommand command) {
  if (command.files.size() > 1 && !command.out.empty()) {
    throw faults::InputError(
        fmt::format("--output: expected one trace, got {}", command.files.size()));
  }
  Search search = search_of(command.budget, "--budget", command.search.jobs);
  if (search.budget_s == 0) {
    throw faults::InputError("--budget: expected more than nothing, got \"" + command.budget +
                             "\"");
  }
  search = share_of(search, command.files.size());
  if (const std::uint64_t runs = command.search.runs_max; runs > 0) {
    const bool is_open = std::exchange(search.is_scaled, false) || search.runs_max == 0;
    search.runs_max = is_open ? runs : std::min(runs, search.runs_max);
  }
  command.search = search;
  std::map<std::size_t, std::string> by_size;
  for (const std::string& file : command.files) {
    const std::string out = command.out.empty() ? small_file(file) : command.out;
    std::error_code ignored;
    const bool replaces = command.force || (is_own_file(out, FileKind::trace) &&
                                            !std::filesystem::equivalent(out, file, ignored));
    if (const auto small = shrink_file(system, file, out, replaces, command.search)) {
      traces::say("{}\n", small->report);
      by_size.emplace(parts_of(small->trace), out);
    }
  }
  if (by_size.empty()) {
    return terminal::interrupted() ? kInterrupted : kNonDeterminism;
  }
  traces::say("{}", explained(system, by_size.begin()->second));
  return kHolds;
}

}  // namespace

std::optional<Small> shrink_file(const runs::System& system, const std::string& file,
                                 const std::string& out, bool replace, const Search& search) {
  const traces::Trace trace = system.read(file);
  const traces::Outcome outcome = trace.verdict.outcome;
  if (outcome == traces::Outcome::holds || outcome == traces::Outcome::interrupted) {
    throw faults::InputError(fmt::format(
        "{}: verdict.outcome: expected a failure to shrink, got \"{}\"", file, to_string(outcome)));
  }
  traces::check_can_save(out, replace, "--output");
  std::optional<Small> small = make_small(system, trace, search);
  if (small) {
    traces::save(small->trace, out, replace, "--output");
    small->report += fmt::format("Trace          {}\nRun it         {} replay {}\n", out,
                                 quoted(system.about.program), quoted(out));
  } else if (!terminal::interrupted()) {
    traces::say(stderr, "{}: {}: this program does not fail as the trace says ({}){}; see replay\n",
                system.about.name, file, failure_of(trace.verdict),
                terminal::harmless(origin_of(system.about, trace)));
  }
  return small;
}

CLI::App& shrink_command(CLI::App& program, const Choose& choose, Action& action) {
  auto command = std::make_shared<ShrinkCommand>();
  command->budget = "auto";
  CLI::App* shrink = program.add_subcommand(
      "shrink",
      "Shrink the trace of a failure: remove faults and what users do, and simplify the rest,\n"
      "as long as the failure stays the same. The exit code is 4 if this program does not have it");
  shrink
      ->add_option("TRACE", command->files,
                   "Traces that this program has written. Several traces of one failure share the\n"
                   "budget, and the smallest result is explained")
      ->required();
  shrink->add_option("-o,--output", command->out,
                     "The file for the small trace; default: NAME.small.json for NAME.json");
  shrink
      ->add_option(
          "--budget", command->budget,
          std::string("How much to search. The smallest trace so far is then written, also after\n"
                      "Ctrl-C.") +
              kBudgetForms)
      ->capture_default_str();
  shrink->add_option("--runs", command->search.runs_max,
                     "Stop the search for each trace after this many runs");
  shrink
      ->add_option("--jobs", command->search.jobs,
                   "How many runs to make at the same time; default: one per processor")
      ->check(CLI::Range(1, 1024));
  shrink->add_flag("--force", command->force,
                   "Replace the file for the small trace even if it is no trace");
  const auto work = [shrink, command](const Chosen& chosen) {
    if (shrink->count("--budget") == 0) {
      command->budget = default_shrink_budget(chosen.system->about);
    }
    return run_shrink(*chosen.system, *command);
  };
  when_chosen(*shrink, action, [=] { return choose({.traces = command->files}); }, work);
  return *shrink;
}

}  // namespace commands
