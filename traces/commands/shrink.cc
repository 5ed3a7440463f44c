#include "traces/commands/shrink.h"

#include "traces/commands/explain.h"
#include "traces/commands/words.h"
#include "traces/fuzz/duration.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/machine.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace commands {
namespace {

struct ShrinkCommand {
  std::vector<std::string> files;
  std::string out;
  std::string budget;
  Search search;
  bool force = false;
};

std::string failure_of(const traces::Verdict& verdict) {
  return terminal::harmless(
      fmt::format("{} at {:.3f} s: {}",
                  verdict.property.empty() ? to_string(verdict.outcome) : verdict.property,
                  static_cast<double>(verdict.at_us) / 1e6, verdict.message));
}

traces::ShrinkingOptions options_for(const System& system, const Search& search,
                                     terminal::ProgressLine& line) {
  traces::ShrinkingOptions options;
  options.scenario = system.reader;
  options.run = std::bind_front(&System::run_of, &system);
  options.interrupted = search.interrupted ? search.interrupted : terminal::interrupted;
  options.clock = terminal::monotonic_us;
  options.budget_s = search.budget_s;
  options.runs_max = search.runs_max == 0 ? SIZE_MAX : search.runs_max;
  options.jobs = search.jobs == 0 ? terminal::processors() : search.jobs;
  options.progress = [&](const traces::RecipeSize& size, std::size_t runs) {
    line.show(static_cast<std::uint64_t>(line.elapsed_s() * 1000),
              static_cast<std::uint64_t>(search.budget_s * 1000),
              fmt::format("{} runs: {} faults, {} intents", runs, size.faults, size.intents));
  };
  return options;
}

// Where a failure is hard to make small, another run of it may be easy, so they share the time.
int run_shrink(const System& system, ShrinkCommand command) {
  if (command.files.size() > 1 && !command.out.empty()) {
    throw faults::InputError(
        fmt::format("--out: expected one trace, got {}", command.files.size()));
  }
  if (!system.conventions().shrinks_any_trace) {
    fuzz::parse_duration(command.budget, "--budget");  // which refuses 0
  }
  command.search.budget_s =
      budget_s(command.budget, "--budget") / static_cast<double>(command.files.size());
  std::map<std::size_t, std::string> by_size;
  for (const std::string& file : command.files) {
    const std::string out = command.out.empty() ? small_file(file) : command.out;
    if (const auto small =
            shrink_file(system, file, out, command.force || system.conventions().replaces_files,
                        command.search)) {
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

std::size_t parts_of(const traces::Trace& trace) {
  const traces::RecipeSize size = traces::size_of(to_json(trace));
  return size.faults + size.intents;
}

std::optional<Small> make_small(const System& system, traces::Trace trace, const Search& search) {
  terminal::ProgressLine line(false);
  traces::ShrinkingOptions options = options_for(system, search, line);
  system.prepare_shrinking(trace, options);
  traces::Shrinking shrinking(std::move(options), trace);
  if (!shrinking.reproduces()) {
    return std::nullopt;
  }
  const traces::Shrunk shrunk = shrinking.shrink();
  const std::optional<traces::Trace> small = shrinking.whole_run();
  if (!small) {
    return std::nullopt;
  }
  const std::string sizes =
      system.sizes(traces::size_of(to_json(trace)), traces::size_of(to_json(*small)), shrunk.whole);
  const std::string seed = small->seed == trace.seed ? ""
                                                     : fmt::format("Seed           {}, was {}\n",
                                                                   small->seed, trace.seed);
  return Small{
      *small, shrunk.runs, shrunk.whole, sizes,
      fmt::format("Failure        {}\n{}{}Runs           {} in {:.1f} s, {} recipes came up again; "
                  "{}\nFailure        {}\n",
                  failure_of(shrinking.original().verdict), sizes, seed, shrunk.runs,
                  shrinking.elapsed_s(), shrunk.known,
                  shrunk.whole ? "nothing more can go" : "stopped", failure_of(small->verdict))};
}

std::optional<Small> shrink_file(const System& system, const std::string& file,
                                 const std::string& out, bool replace, const Search& search) {
  const traces::Trace trace = system.read(file);
  const traces::Outcome outcome = trace.verdict.outcome;
  if (!system.conventions().shrinks_any_trace &&
      (outcome == traces::Outcome::holds || outcome == traces::Outcome::interrupted)) {
    throw faults::InputError(fmt::format(
        "{}: verdict.outcome: expected a failure to shrink, got \"{}\"", file, to_string(outcome)));
  }
  traces::check_can_save(out, replace, "--out");
  std::optional<Small> small = make_small(system, trace, search);
  if (small) {
    traces::save(small->trace, out, replace, "--out");
    small->report += fmt::format("Trace          {}\nRun it         {} replay {}\n", out,
                                 quoted(system.program), quoted(out));
  } else if (!terminal::interrupted()) {
    traces::say(stderr, "{}: {}: this program does not fail as the trace says ({}){}; see replay\n",
                system.name, file, failure_of(trace.verdict),
                terminal::harmless(system.origin_of(trace)));
  }
  return small;
}

void add_shrink(CLI::App& program, const System& system, Action& action) {
  auto command = std::make_shared<ShrinkCommand>();
  command->budget = system.shrink_budget;
  CLI::App* shrink = program.add_subcommand(
      "shrink",
      "Shrink the trace of a failure: remove faults and what users do, and simplify the rest,\n"
      "as long as the failure stays the same. The exit code is 4 if this program does not have it");
  shrink
      ->add_option("TRACE", command->files,
                   "Traces that this program has written. Several traces of one failure share the\n"
                   "budget, and the smallest result is explained")
      ->required();
  shrink->add_option("-o,--out,--output", command->out,
                     "The file for the small trace; default: NAME.small.json for NAME.json");
  shrink
      ->add_option("--budget,--explain", command->budget,
                   "How long to search, for instance 60s or 5m. The smallest trace so far is then\n"
                   "written, also after Ctrl-C")
      ->capture_default_str();
  shrink->add_option("--runs", command->search.runs_max,
                     "Stop the search after this many runs; default: no limit");
  shrink
      ->add_option("--jobs", command->search.jobs,
                   "How many runs to make at the same time; default: one per processor")
      ->check(CLI::Range(1, 1024));
  shrink->add_flag("--force", command->force, "Replace the file for the small trace if it exists");
  when_chosen(*shrink, action, [&system, command] { return run_shrink(system, *command); });
}

}  // namespace commands
