#include "traces/causes/budget.h"

#include <algorithm>
#include <limits>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/machine.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

constexpr std::uint64_t kAutoRuns = 400;
// A scaled search has about so many events in all, but at least kRunsLeast runs.
constexpr std::uint64_t kAutoEvents = 100'000'000;
constexpr std::uint64_t kRunsLeast = 40;

}  // namespace

Search search_of(const std::string& text, const std::string& option, std::size_t jobs) {
  constexpr std::string_view kUnit = "runs";
  Search search{std::numeric_limits<double>::infinity(), jobs};
  if (text == "auto" || text == "faults") {
    search.runs_max = kAutoRuns;
    search.is_scaled = true;
    search.is_for_faults = text == "faults";
    return search;
  }
  try {
    if (!text.ends_with(kUnit)) {
      return {budget_s(text, option), jobs};
    }
    search.runs_max = natural(text.substr(0, text.size() - kUnit.size()), option);
    search.budget_s = search.runs_max == 0 ? 0 : search.budget_s;
    return search;
  } catch (const faults::InputError&) {
    throw faults::InputError(option +
                             ": expected a length of time such as 90s or 1h30m (at most 365 days), "
                             "a number of runs such as 200runs, auto or faults, got \"" +
                             text + "\"");
  }
}

Search share_of(Search search, std::size_t traces) {
  search.budget_s /= static_cast<double>(traces);
  search.runs_max = search.runs_max / traces + (search.runs_max % traces == 0 ? 0 : 1);
  return search;
}

Budget::Budget(const Search& search, const traces::Trace& trace)
    : search_(search), started_s_(traces::processor_spent_s()) {
  search_.jobs = search.jobs == 0 ? terminal::processors() : search.jobs;
  search_.runs_max = search.runs_max == 0 ? UINT64_MAX : search.runs_max;
  if (!search.interrupted) {
    search_.interrupted = terminal::interrupted;
  }
  if (std::exchange(search_.is_scaled, false) && !trace.checkpoints.empty()) {
    const std::uint64_t fitting = kAutoEvents / (trace.checkpoints.back().events + 1);
    search_.runs_max = std::min(search_.runs_max, std::max(kRunsLeast, fitting));
  }
}

double Budget::spent_s() const {
  return (traces::processor_spent_s() - started_s_) / static_cast<double>(search_.jobs);
}

bool Budget::is_over(double more_s) const {
  return runs_ >= search_.runs_max || search_.interrupted() ||
         spent_s() + more_s / static_cast<double>(search_.jobs) >= search_.budget_s;
}

std::optional<Search> Budget::rest() const {
  Search rest = search_;
  rest.budget_s -= spent_s();
  rest.runs_max -= runs_;
  return is_over() ? std::nullopt : std::optional(rest);
}

std::uint64_t Budget::spent_permille() const {
  const double of_runs = static_cast<double>(runs_) / static_cast<double>(search_.runs_max);
  const double of_time = search_.budget_s > 0 ? spent_s() / search_.budget_s : 1;
  return static_cast<std::uint64_t>(1000 * std::min(1.0, std::max(of_runs, of_time)));
}

}  // namespace commands
