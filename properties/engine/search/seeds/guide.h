// Decides what a campaign runs next when it does not run plain seeds: a new seed, or branches of an
// earlier run. docs/explanation/branches.md has the method.
//
// Work is counted in simulated events, so with one job the same seed base gives the same search.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "properties/engine/runs/done.h"
#include "properties/engine/runs/search_mode.h"
#include "properties/engine/search/seeds/corpus.h"

namespace fuzz {

std::string_view to_string(SearchMode mode);
std::optional<SearchMode> search_mode_from(std::string_view word);

class Guide {
 public:
  struct Options {
    SearchMode mode = SearchMode::guided;
    std::uint64_t seed = 0;  // of its own choices
    unsigned repeat_percent = 0;
    std::int64_t spent_us = 0;  // by earlier campaigns with the same corpus
    bool forks = false;         // the system plays Task::forks
  };
  // The next plain run that is still to be made.
  using NextSeed = std::function<std::optional<Task>()>;

  // `corpora`: one for each scenario. `earlier`: runs that were valuable with another build, the
  // best last; they are run again to learn what they reach now.
  Guide(const Options& options, std::vector<Corpus> corpora, std::vector<Task> earlier);

  std::optional<Task> next(const NextSeed& next_seed);
  // Returns the branches whose forks have failed. They are to be run from their start.
  std::vector<Task> take(const Done& done);

  std::vector<Corpus>& corpora() { return corpora_; }
  std::uint64_t branches() const { return branches_; }
  std::int64_t spent_us() const { return spent_us_; }  // by this process

 private:
  struct Root {
    std::size_t scenario = 0;
    std::uint64_t seed = 0;
    std::int64_t lasted_ms = 0;
  };

  std::optional<Task> blind_branches();
  std::optional<Task> guided_branches();
  Point point_for(const Feature& feature);
  Task with_points(Task task, std::vector<Point> points);
  std::vector<Task> take_forks(const Ending& ending);
  void take_seed(const Ending& ending, Novelty novelty);

  const Options options_;
  std::vector<Corpus> corpora_;
  std::vector<Task> earlier_;
  simnet::Random random_;
  std::vector<Root> roots_;  // only for blind branches
  std::uint64_t branches_ = 0;
  std::int64_t stale_permille_ = 0;  // of the latest seeds; see take_seed()
  std::int64_t credit_events_ = 0;   // that branches may use
  std::int64_t spent_us_ = 0;
};

}  // namespace fuzz
