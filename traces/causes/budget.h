// How much a search may cost. A budget in runs gives the same result on any machine and under any
// load. One in seconds counts processor time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "properties/engine/trace/trace.h"

namespace commands {

struct Search {
  double budget_s = 0;                     // of processor time, for each job
  std::size_t jobs = 0;                    // processes at the same time; 0: one per processor
  std::uint64_t runs_max = 0;              // 0: no limit
  std::function<bool()> interrupted = {};  // empty: by Ctrl-C
  bool is_scaled = false;                  // long runs get fewer than runs_max
  bool is_for_faults = false;              // only faults are removed
  bool trusts_verdict = false;             // the trace was just made, so it is not run again first
};

// For --help: the forms of the text of search_of().
inline constexpr const char* kBudgetForms =
    "\nA number of runs (200runs), processor time for each job (60s), auto (400 runs,\n"
    "fewer of long ones), or faults (as auto, but remove only faults)";

// "0" gives a search whose budget_s is 0. Errors: faults::InputError naming `option`.
Search search_of(const std::string& text, const std::string& option, std::size_t jobs = 0);

// The part of a search that one of so many traces gets.
Search share_of(Search search, std::size_t traces);

// Counts what a search for this trace spends from now on.
class Budget {
 public:
  Budget(const Search& search, const traces::Trace& trace);

  std::size_t jobs() const { return search_.jobs; }
  std::uint64_t runs() const { return runs_; }
  void count(std::uint64_t runs) { runs_ += runs; }
  // `more_s`: processor time of children that have not ended.
  bool is_over(double more_s = 0) const;
  // What is left, for a search of its own. Null: nothing.
  std::optional<Search> rest() const;
  // For a line of progress: how much of 1,000 is spent.
  std::uint64_t spent_permille() const;

 private:
  double spent_s() const;

  Search search_;
  const double started_s_;
  std::uint64_t runs_ = 0;
};

}  // namespace commands
