#include "traces/fuzz/search/guide.h"

#include <algorithm>
#include <array>
#include <utility>

#include "traces/fuzz/search/tune.h"

namespace fuzz {
namespace {

constexpr std::array<std::string_view, 3> kModeNames{"seeds", "branches", "guided"};

const std::uint64_t kSeedsPercent = tune("SEEDS", 50);  // of all work
const std::uint64_t kFirstSeeds = tune("FIRST", 4);     // before any branch
const int kCandidates = tune("CANDIDATES", 32);         // from which a seed is chosen
const std::size_t kForksPerPrefix = tune("FORKS", 6);
const std::uint64_t kShortPercent = tune("SHORT", 75);  // of the forks
const std::int64_t kShort_ms = tune("SHORT_MS", 8000);
const std::int64_t kLeadMagnitudes =
    tune("LEAD", 12);  // a point lies up to 2^12 ms before its feature
const std::uint64_t kStrikePercent = tune("STRIKE", 50);
const std::uint64_t kRedrawPercent = tune("REDRAW", 50);
constexpr std::size_t kPointsMax = 16;
constexpr std::size_t kRootsMax = 100'000;
constexpr std::uint64_t kFork_events = 1000;  // what a fork costs

Task task_of_fork(Task task, std::size_t fork) {
  task.branch.push_back(task.forks[fork]);
  task.forks.clear();
  task.forks_end_ms = 0;
  return task;
}

}  // namespace

std::string_view to_string(SearchMode mode) {
  return kModeNames.at(static_cast<std::size_t>(mode));
}

std::optional<SearchMode> search_mode_from(std::string_view word) {
  const auto* const found = std::ranges::find(kModeNames, word);
  return found == kModeNames.end()
             ? std::nullopt
             : std::optional(static_cast<SearchMode>(found - kModeNames.begin()));
}

Guide::Guide(const Options& options, Subject subject, std::vector<Corpus> corpora,
             std::vector<Task> earlier)
    : options_(options),
      subject_(std::move(subject)),
      corpora_(std::move(corpora)),
      earlier_(std::move(earlier)),
      random_(simnet::StreamKey(options.seed).child(static_cast<std::uint64_t>(options.spent_us))) {
}

std::optional<Task> Guide::next(const NextSeed& next_seed) {
  const bool is_guided = options_.mode == SearchMode::guided;
  const std::uint64_t events = events_of_seeds_ + events_of_branches_;
  if (seeds_ >= kFirstSeeds && events_of_seeds_ * 100 > events * kSeedsPercent) {
    if (std::optional<Task> task = is_guided ? guided_branches() : blind_branches()) {
      return task;
    }
  }
  ++seeds_;
  if (!is_guided) {
    return next_seed();
  }
  std::optional<Task> task;
  if (!earlier_.empty() && seeds_ % 2 == 1) {
    task = std::move(earlier_.back());
    earlier_.pop_back();
  } else {
    task = choose_seed(next_seed);
  }
  if (task) {
    task->coverage_from_ms = 0;
  }
  return task;
}

std::optional<Task> Guide::next_suspect() {
  if (suspects_.empty()) {
    return std::nullopt;
  }
  Task task = std::move(suspects_.front());
  suspects_.pop_front();
  return task;
}

// Seeds of scenarios without a configuration are taken as they come.
std::optional<Task> Guide::choose_seed(const NextSeed& next_seed) {
  std::optional<Task> best;
  std::vector<std::uint64_t> best_traits;
  std::uint64_t best_score = 0;
  for (int i = 0; i < kCandidates; ++i) {
    std::optional<Task> task = next_seed();
    if (!task) {
      break;
    }
    std::vector<std::uint64_t> traits = traits_of(
        subject_.configuration ? subject_.configuration(task->scenario, task->seed) : Json());
    if (traits.empty()) {
      return task;
    }
    if (const std::uint64_t score = variety_.score(traits); !best || score > best_score) {
      best = std::move(task);
      best_traits = std::move(traits);
      best_score = score;
    }
  }
  variety_.add(best_traits);
  return best;
}

std::optional<Task> Guide::blind_branches() {
  if (roots_.empty()) {
    return std::nullopt;
  }
  const Root root = roots_[random_.below(roots_.size())];
  const std::int64_t at_ms = random_.between(1, std::max<std::int64_t>(1, root.lasted_ms));
  return with_points(
      {root.scenario, root.seed}, [&] { return Point{at_ms, random_.next() | 1}; },
      subject_.forks ? kForksPerPrefix : 1);
}

// Either a fault strikes where the feature was reached, or the way to it is tried again.
std::optional<Task> Guide::guided_branches() {
  const std::size_t scenario = random_.below(corpora_.size());
  if (corpora_[scenario].empty()) {
    return std::nullopt;
  }
  const std::size_t count = subject_.forks ? kForksPerPrefix : 1;
  const CorpusEntry& entry = corpora_[scenario].choose(count, random_);
  const bool strikes = random_.ratio(kStrikePercent, 100);
  const std::int64_t lead_ms =
      strikes ? 0 : random_.between(0, std::int64_t{1} << random_.between(0, kLeadMagnitudes));
  const std::int64_t at_ms = std::max<std::int64_t>(1, entry.feature.at_ms - lead_ms);
  Task task{scenario, entry.origin->seed};
  task.branch = entry.origin->branch;
  std::erase_if(task.branch, [&](const Point& point) { return point.at_ms >= at_ms; });
  if (task.branch.size() >= kPointsMax) {
    return std::nullopt;
  }
  task.coverage_from_ms = at_ms;
  const auto draw_point = [&] {
    return Point{at_ms, random_.next() | 1, !strikes || random_.ratio(kRedrawPercent, 100), strikes,
                 entry.feature.host};
  };
  return with_points(std::move(task), draw_point, count);
}

Task Guide::with_points(Task task, const std::function<Point()>& draw_point, std::size_t count) {
  if (!subject_.forks) {
    task.branch.push_back(draw_point());
    task.compared = random_.ratio(options_.repeat_percent, 100);
    return task;
  }
  while (task.forks.size() < count) {
    task.forks.push_back(draw_point());
  }
  if (random_.ratio(kShortPercent, 100)) {
    task.forks_end_ms = task.forks.front().at_ms + kShort_ms;
  } else {
    task.forks.resize((count + 1) / 2);
  }
  return task;
}

// The features of a failing run are not kept, or the search would dwell on a known failure.
void Guide::take(const Done& done) {
  const Ending& ending = done.first;
  const Task& task = ending.task;
  spent_us_ += ending.wall_us;
  if (!task.forks.empty()) {
    take_forks(ending);
    return;
  }
  const bool is_seed = task.branch.empty() || task.coverage_from_ms == 0;
  branches_ += task.branch.empty() ? 0 : 1;
  (is_seed ? events_of_seeds_ : events_of_branches_) +=
      kFork_events + (ending.result ? ending.result->events : 0);
  if (!ending.result || kind_of(ending.result->outcome)) {
    return;
  }
  corpora_[task.scenario].add({task.seed, task.branch}, *ending.result,
                              options_.spent_us + spent_us_, random_);
  if (options_.mode == SearchMode::branches && is_seed && roots_.size() < kRootsMax) {
    roots_.push_back({task.scenario, task.seed, ending.result->virtual_us / 1000});
  }
}

// If the worker has died or hung, any of its forks may be the reason.
void Guide::take_forks(const Ending& ending) {
  const Task& task = ending.task;
  events_of_branches_ += kFork_events + (ending.result ? ending.result->events : 0);
  const std::size_t count = ending.result ? ending.result->forks.size() : task.forks.size();
  for (std::size_t fork = 0; fork < count; ++fork) {
    Task whole = task_of_fork(task, fork);
    const Result* const result = ending.result ? &ending.result->forks[fork] : nullptr;
    if (result == nullptr || kind_of(result->outcome)) {
      suspects_.push_back(std::move(whole));
      continue;
    }
    ++branches_;
    events_of_branches_ += kFork_events + result->events;
    corpora_[task.scenario].add({task.seed, whole.branch}, *result, options_.spent_us + spent_us_,
                                random_);
  }
}

}  // namespace fuzz
