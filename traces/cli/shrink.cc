// `drawproof shrink` makes the recipe of a failing trace small and writes a trace of the result.
#include "traces/cli/shrink.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <vector>

#include "properties/universe/workload.h"
#include "traces/cli/command.h"
#include "traces/cli/exit_code.h"
#include "traces/cli/findings.h"
#include "traces/cli/run_apart.h"
#include "traces/cli/run_options.h"
#include "traces/cli/suspects.h"
#include "traces/cli/trace_of.h"
#include "traces/fuzz/duration.h"
#include "traces/shrinking.h"
#include "traces/terminal/interrupt.h"
#include "traces/terminal/machine.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/progress.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace cli {
namespace {

using traces::Outcome;
using traces::RecipeSize;
using traces::Trace;

std::string told(const traces::Verdict& verdict) {
  const std::string at = fmt::format(" at {:.3f} s: ", static_cast<double>(verdict.at_us) / 1e6);
  return terminal::harmless((verdict.property.empty()
                                 ? std::string(traces::to_string(verdict.outcome))
                                 : verdict.property) +
                            at + verdict.message);
}

// If the trace has no workload, the one that the seed draws is written out.
Trace with_workload(Trace trace) {
  if (trace.workload.is_null()) {
    const RunOptions run = recipe_of(trace, "trace", "");
    trace.workload = properties::to_json(run.workload_for(trace.seed));
  }
  return trace;
}

traces::ShrinkingOptions options_for(const ShrinkCommand& command, terminal::ProgressLine& clock) {
  traces::ShrinkingOptions options;
  options.scenario = read_scenario;
  options.run = [](const Trace& recipe, const traces::RunHow& how) {
    return run_of(recipe, {.stop_when_unsafe = how.stop_when_unsafe,
                           .heeds_interrupts = how.heeds_interrupts});
  };
  options.guesses = guesses_of;
  options.interrupted = terminal::interrupted;
  options.clock = terminal::monotonic_us;
  options.budget_s = static_cast<double>(fuzz::parse_duration(command.budget, "--budget")) / 1e6;
  options.runs_max = command.runs_max == 0 ? SIZE_MAX : command.runs_max;
  options.jobs = command.jobs == 0 ? terminal::processors() : command.jobs;
  options.progress = [&clock, budget_s = options.budget_s](const RecipeSize& size,
                                                           std::size_t runs) {
    clock.show(static_cast<std::uint64_t>(clock.elapsed_s() * 1000),
               static_cast<std::uint64_t>(budget_s * 1000),
               fmt::format("{} runs: {} faults, {} intents", runs, size.faults, size.intents));
  };
  return options;
}

void print_row(std::FILE* out, const char* what, std::size_t before, std::size_t after) {
  traces::say(out, "{:14} {:8} {:8}\n", what, before, after);
}

void print_sizes(std::FILE* out, const RecipeSize& before, const RecipeSize& after) {
  traces::say(out, "               {:>8} {:>8}\n", "before", "after");
  print_row(out, "Faults", before.faults, after.faults);
  print_row(out, "Users", before.users, after.users);
  print_row(out, "Intents", before.intents, after.intents);
  print_row(out, "Tape", before.tape, after.tape);
  print_row(out, "Virtual s", static_cast<std::size_t>(before.duration_s),
            static_cast<std::size_t>(after.duration_s));
  print_row(out, "For sale", static_cast<std::size_t>(before.capacity),
            static_cast<std::size_t>(after.capacity));
}

void check_fails(const Trace& trace, const std::string& file) {
  const Outcome outcome = trace.verdict.outcome;
  if (outcome == Outcome::holds || outcome == Outcome::interrupted) {
    throw faults::InputError(file + ": verdict.outcome: expected a failure to shrink, got \"" +
                             std::string(traces::to_string(outcome)) + "\"");
  }
}

}  // namespace

int shrink_file(const ShrinkCommand& command) {
  const std::string out = command.out.empty() ? commands::small_file(command.file) : command.out;
  const Trace trace = traces::read_trace_file(command.file, read_scenario);
  check_fails(trace, command.file);
  traces::check_can_save(out, command.force, "--out");
  terminal::ProgressLine line(false);
  traces::Shrinking shrinking(options_for(command, line), with_workload(trace));
  if (!shrinking.reproduces()) {
    if (terminal::interrupted()) {
      return kInterrupted;
    }
    traces::say(stderr,
                "drawproof: {}: this program does not fail as the trace says ({}){}; see replay\n",
                command.file, told(trace.verdict), terminal::harmless(origin_of(trace)));
    return kNonDeterminism;
  }
  traces::say(command.report, "Failure        {}\n", told(shrinking.original().verdict));
  const RecipeSize before = traces::size_of(shrinking.smallest());
  const traces::Shrunk shrunk = shrinking.shrink();
  line.clear();
  if (command.whole != nullptr) {
    *command.whole = shrunk.whole;
  }
  const std::optional<Trace> small = shrinking.whole_run();
  if (!small) {
    throw std::runtime_error("no recipe has the failure when it is run to its end");
  }
  const RecipeSize after = traces::size_of(to_json(*small));
  print_sizes(command.report, before, after);
  if (after.faults == before.faults && after.intents == before.intents) {
    traces::say(command.report,
                "Nothing became smaller: no fault and no intent could be left out{}\n",
                shrunk.whole ? "" : " in this time");
  }
  if (small->seed != trace.seed) {
    traces::say(command.report, "Seed           {}, was {}\n", small->seed, trace.seed);
  }
  traces::say(command.report, "Runs           {} in {:.1f} s, {} recipes came up again{}\n",
              shrunk.runs, shrinking.elapsed_s(), shrunk.known,
              shrunk.whole ? "; nothing more can go" : "; stopped");
  traces::save(*small, out, command.force, "--out");
  traces::say(command.report, "Failure        {}\n", told(small->verdict));
  traces::say(command.report, "Trace          {}\n", out);
  traces::say(command.report, "Run it         {} replay {}\n", quoted(command.program),
              quoted(out));
  return kHolds;
}

namespace {

// Shrinks the traces one after the other, each with its share of the budget, and returns the file
// with the smallest recipe. Where a failure is hard to make small, another run of it may be easy.
int shrink_each(const ShrinkCommand& command, const std::vector<std::string>& files,
                std::string& smallest) {
  const std::int64_t budget_us = fuzz::parse_duration(command.budget, "--budget");
  std::size_t least = SIZE_MAX;
  int worst = kHolds;
  for (const std::string& file : files) {
    ShrinkCommand one = command;
    one.file = file;
    if (files.size() > 1) {
      one.budget = std::to_string(std::max<std::int64_t>(
                       1, budget_us / 1'000'000 / static_cast<std::int64_t>(files.size()))) +
                   "s";
    }
    const int code = shrink_file(one);
    if (code != kHolds) {
      worst = code;
      continue;
    }
    const std::string out = one.out.empty() ? commands::small_file(file) : one.out;
    const RecipeSize size = traces::size_of(to_json(traces::read_trace_file(out, read_scenario)));
    if (size.faults + size.intents < least) {
      least = size.faults + size.intents;
      smallest = out;
    }
    traces::say(command.report, "\n");
  }
  return smallest.empty() ? worst : static_cast<int>(kHolds);
}

}  // namespace

void add_shrink(CLI::App& program, const std::string& called_as, Action& action) {
  auto command = std::make_shared<ShrinkCommand>();
  auto files = std::make_shared<std::vector<std::string>>();
  command->program = called_as;
  CLI::App* shrink = program.add_subcommand(
      "shrink",
      "Make the trace of a failure small: remove faults, users and intents and simplify the rest,\n"
      "as long as the failure stays the same. The exit code is 4 if this program does not have "
      "the\n"
      "failure");
  shrink
      ->add_option(
          "TRACE", *files,
          "Traces, as written by run --save-trace. Several traces of one failure share the\n"
          "budget, and the smallest result is explained")
      ->required();
  shrink->add_option("-o,--out", command->out,
                     "The file for the small trace; default: NAME.small.json for NAME.json");
  shrink
      ->add_option("--budget", command->budget,
                   "How long to search, for instance 60s or 5m. The smallest trace so far is then\n"
                   "written, also after Ctrl-C")
      ->capture_default_str();
  shrink->add_option("--runs", command->runs_max,
                     "Stop the search after this many runs; default: no limit");
  shrink
      ->add_option("--jobs", command->jobs,
                   "How many runs to make at the same time; default: one per processor")
      ->check(CLI::Range(1, 1024));
  shrink->add_flag("--force", command->force, "Replace the file for the small trace if it exists");
  shrink->callback([command, files, &action] {
    action = [command, files] {
      terminal::catch_interrupts();
      if (files->size() > 1 && !command->out.empty()) {
        throw faults::InputError("--out: expected one trace, got " + std::to_string(files->size()));
      }
      std::string smallest;
      const int code = shrink_each(*command, *files, smallest);
      if (code == kHolds) {
        std::fflush(stdout);
        traces::say("{}", explain({command->program, smallest}));
      }
      return code;
    };
  });
}

}  // namespace cli
