#include "traces/causes/make_small.h"

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/causes/aim_faults.h"
#include "traces/causes/experiments.h"
#include "traces/story/slice.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/progress.h"

namespace commands {
namespace {

struct Shrunk {
  traces::Trace trace;
  std::optional<std::vector<traces::Verdict>> without = {};
  std::size_t runs = 0;
  std::size_t known = 0;  // recipes that came up again
  bool whole = true;
};

// REQUIRES: the trace fails as it says. `spent_s`: as for Experiments.
void remove_needless_faults(const runs::System& system, const Search& search, double spent_s,
                            Shrunk& shrunk) {
  const traces::Trace trace = shrunk.trace;
  Budget budget(search, trace);
  terminal::ProgressLine line(false);
  Experiments experiments(system, trace, budget, spent_s);
  const traces::Needed needed = traces::find_needed(trace, [&](const traces::Kept& faults) {
    line.show(0, 0,
              fmt::format("testing the faults: {} runs, {} % of the budget", budget.runs(),
                          budget.spent_permille() / 10));
    return experiments(faults);
  });
  shrunk.runs += budget.runs();
  shrunk.without.reset();
  std::optional<traces::Trace> whole =
      needed.faults.size() == trace.plan.faults.size() && trace.verdict.whole
          ? trace
          : experiments.whole_run_with(needed.faults);
  if (!whole) {
    whole = run_again(system, with_only(trace, needed.faults), {.heeds_interrupts = false});
  }
  if (whole && alike(whole->verdict, trace.verdict)) {
    shrunk.trace = *whole;
    shrunk.without = needed.without;
  }
}

using Reach = traces::Shrinking::Reach;

// The workload, the time, and the members of faults; or only what the system guesses.
void shrink_recipe(const runs::System& system, const Search& search, Reach reach, Shrunk& shrunk) {
  Budget budget(search, shrunk.trace);
  terminal::ProgressLine line(false);
  traces::ShrinkingOptions options;
  options.scenario = system.about.reader;
  options.run = std::bind_front(runs::run_of, std::cref(system));
  options.interrupted = search.interrupted;
  options.clock = [&] {
    return static_cast<std::int64_t>(1e6 * traces::processor_spent_s() / search.jobs);
  };
  options.budget_s = search.budget_s;
  options.runs_max = search.runs_max;
  options.jobs = search.jobs;
  options.progress = [&](const traces::RecipeSize& size, std::size_t runs) {
    budget.count(1);
    line.show(budget.spent_permille(), 1000,
              fmt::format("{} runs: {} faults, {} intents", runs, size.faults, size.intents));
  };
  traces::Trace prepared = shrunk.trace;
  system.prepare_shrinking(prepared, options);
  const std::size_t users = options.guesses ? traces::size_of(to_json(prepared)).users : 0;
  if (reach == Reach::guesses && users <= 1) {
    return;
  }
  traces::Shrinking shrinking(std::move(options), std::move(prepared));
  shrunk.whole = false;
  if (!shrinking.reproduces()) {
    return;
  }
  const traces::Shrunk found = shrinking.shrink(reach);
  shrunk.runs += found.runs;
  shrunk.known = found.known;
  if (reach == Reach::guesses && traces::size_of(found.recipe).users == users) {
    return;
  }
  if (const std::optional<traces::Trace> small = shrinking.whole_run()) {
    shrunk.trace = *small;
    shrunk.whole = found.whole;
  }
}

// Users go first, in bulk, because all later runs are cheaper without them. That may take half of
// the budget. The other half is kept for the faults, which name the cause; with `is_for_faults`
// they get all. The rest of the search makes another run, whose faults have to be tried again, so
// it leaves a quarter of what is left.
Shrunk shrunk_from(const runs::System& system, const traces::Trace& original, Search search,
                   double spent_s) {
  search.budget_s -= spent_s / static_cast<double>(Budget(search, original).jobs());
  Budget budget(search, original);
  Shrunk shrunk{original};
  std::optional<Search> rest = budget.rest();
  if (rest && !search.is_for_faults) {
    shrink_recipe(system, share_of(*rest, 2), Reach::guesses, shrunk);
    budget.count(shrunk.runs);
  }
  const traces::Trace trace = shrunk.trace;
  const std::size_t guessing_runs = shrunk.runs;
  rest = guessing_runs == 0 ? search : budget.rest();
  if (rest) {
    remove_needless_faults(system, share_of(search, search.is_for_faults ? 1 : 2), spent_s, shrunk);
    budget.count(shrunk.runs - guessing_runs);
    rest = budget.rest();
  }
  shrunk.whole = search.is_for_faults && shrunk.without;
  if (search.is_for_faults || !rest) {
    return shrunk;
  }
  // Many needed faults tie the failure to an exact moment. With all of them, and other seeds, the
  // rest of the search may find a simpler way to it.
  Shrunk other = shrunk;
  other.trace = shrunk.trace.plan.faults.size() > story::kFewFaults ? trace : shrunk.trace;
  rest->budget_s *= 0.75;
  rest->runs_max -= rest->runs_max / 4;
  shrink_recipe(system, *rest, Reach::everything, other);
  budget.count(other.runs - shrunk.runs);
  if (other.trace.verdict.digest != shrunk.trace.verdict.digest) {
    other.without.reset();
    if ((rest = budget.rest())) {
      remove_needless_faults(system, *rest, spent_s, other);
    }
  }
  const auto size_of = [](const Shrunk& it) { return std::pair(!it.without, parts_of(it.trace)); };
  shrunk.runs = other.runs;
  return size_of(other) <= size_of(shrunk) ? other : shrunk;
}

// Keeps the old result if only its faults are each known to be needed.
void aim_faults(const runs::System& system, const Search& search, double spent_s, Shrunk& shrunk) {
  Budget budget(search, shrunk.trace);
  const std::optional<traces::Trace> aimed = with_aimed_faults(system, shrunk.trace, budget);
  shrunk.runs += budget.runs();
  if (const std::optional<Search> rest = budget.rest(); aimed && rest) {
    Shrunk other = shrunk;
    other.trace = *aimed;
    remove_needless_faults(system, *rest, spent_s, other);
    other.whole = shrunk.whole || (search.is_for_faults && other.without);
    shrunk.runs = other.runs;
    shrunk = other.without || !shrunk.without ? other : shrunk;
  }
}

std::string counted(std::size_t count, const char* noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

// `is_whole`: nothing more could be left out.
std::string summary_of(const traces::RecipeSize& before, const traces::RecipeSize& after,
                       bool is_whole) {
  const bool has_steps = before.intents > 0;
  if (is_whole && !has_steps && after.faults == 0) {
    return "It fails without faults:\n";
  }
  const char* const unfinished =
      terminal::interrupted()
          ? "left; it was interrupted before all could be tried"
          : "left; the budget ended before all could be tried (--budget; in fuzz, --shrink)";
  return fmt::format("{}{} {} {}:\n", counted(after.faults, "fault"),
                     has_steps ? " and " + counted(after.intents, "step") : "",
                     !has_steps && after.faults == 1 ? "is" : "are",
                     is_whole ? "enough" : unfinished);
}

// Without the measures that the recipe has never had.
std::string table_of(const traces::RecipeSize& before, const traces::RecipeSize& after) {
  using Size = traces::RecipeSize;
  const auto row = [&](const char* what, auto member) {
    return before.*member == 0
               ? ""
               : fmt::format("{:14} {:8} {:8}\n", what, before.*member, after.*member);
  };
  return "                 before    after\n" + row("Faults", &Size::faults) +
         row("Users", &Size::users) + row("Steps", &Size::intents) + row("Tape", &Size::tape) +
         row("Virtual s", &Size::duration_s) + row("Capacity", &Size::capacity);
}

}  // namespace

std::string failure_of(const traces::Verdict& verdict) {
  return terminal::harmless(
      fmt::format("{} at {:.3f} s: {}",
                  verdict.property.empty() ? to_string(verdict.outcome) : verdict.property,
                  static_cast<double>(verdict.at_us) / 1e6, verdict.message));
}

std::size_t parts_of(const traces::Trace& trace) {
  const traces::RecipeSize size = traces::size_of(to_json(trace));
  return size.faults + size.intents;
}

std::optional<Small> make_small(const runs::System& system, traces::Trace trace,
                                const Search& search) {
  const terminal::ProgressLine clock(true);
  system.prepare(&trace);
  const double before_s = traces::processor_spent_s();
  const bool is_known = search.trusts_verdict && trace.verdict.whole;
  const std::optional<traces::Trace> again = is_known ? trace : run_again(system, trace);
  if (!again || !again->verdict.whole || !same_failure(again->verdict, trace.verdict)) {
    return std::nullopt;
  }
  const double spent_s = is_known ? 0 : traces::processor_spent_s() - before_s;
  Budget budget(search, *again);
  Shrunk shrunk = shrunk_from(system, *again, search, spent_s);
  budget.count(shrunk.runs);
  if (const std::optional<Search> rest = budget.rest()) {
    aim_faults(system, *rest, spent_s, shrunk);
  }
  const traces::Trace& small = shrunk.trace;
  const traces::RecipeSize before = traces::size_of(to_json(*again));
  const traces::RecipeSize after = traces::size_of(to_json(small));
  const std::string summary = summary_of(before, after, shrunk.whole);
  const std::string seed = small.seed == trace.seed
                               ? ""
                               : fmt::format("Seed           {}, was {}\n", small.seed, trace.seed);
  const char* const end = !shrunk.whole          ? "stopped"
                          : search.is_for_faults ? "no more faults can go"
                                                 : "nothing more can go";
  return Small{
      small,
      shrunk.runs,
      shrunk.whole,
      summary,
      fmt::format("Failure        {}\n{}{}Runs           {} in {:.1f} s, {} recipes came up again; "
                  "{}\nFailure        {}\n",
                  failure_of(again->verdict), summary + table_of(before, after), seed, shrunk.runs,
                  clock.elapsed_s(), shrunk.known, end, failure_of(small.verdict)),
      shrunk.without};
}

}  // namespace commands
