#include "properties/engine/search/seeds/guide.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace fuzz {
namespace {

constexpr std::array<std::string_view, 4> kModeNames{"seeds", "branches", "guided", "aimed"};

constexpr std::size_t kPlacesPerRun = 6;  // at which a run forks
constexpr std::size_t kForksPerPlace = 2;
constexpr std::uint64_t kShortPercent = 85;  // of the runs with forks: these end early
constexpr std::int64_t kShort_ms = 4000;
constexpr std::size_t kPointsMax = 16;
constexpr std::size_t kRootsMax = 100'000;

// The events of a run, plus a fixed amount for starting its process.
std::int64_t work_of(const Result* result) {
  constexpr std::int64_t kProcess_events = 1000;
  return kProcess_events + (result != nullptr ? static_cast<std::int64_t>(result->events) : 0);
}

Task task_of_fork(Task task, std::size_t fork) {
  task.branch.push_back(task.forks[fork]);
  task.forks.clear();
  task.forks_last_ms = 0;
  if (task.coverage_from_ms) {
    task.coverage_from_ms = task.branch.back().at_ms;
  }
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

Guide::Guide(const Options& options, std::vector<Corpus> corpora, std::vector<Task> earlier)
    : options_(options),
      corpora_(std::move(corpora)),
      earlier_(std::move(earlier)),
      random_(simnet::StreamKey(options.seed).child(static_cast<std::uint64_t>(options.spent_us))) {
}

std::optional<Task> Guide::next(const NextSeed& next_seed) {
  const bool is_guided = options_.mode == SearchMode::guided;
  if (credit_events_ > 0) {
    if (std::optional<Task> task = is_guided ? guided_branches() : blind_branches()) {
      return task;
    }
    credit_events_ = 0;
  }
  std::optional<Task> task;
  if (is_guided && !earlier_.empty() && random_.ratio(1, 2)) {
    task = std::move(earlier_.back());
    earlier_.pop_back();
  } else {
    task = next_seed();
  }
  if (task && is_guided) {
    task->coverage_from_ms = 0;
  }
  return task;
}

std::optional<Task> Guide::blind_branches() {
  if (roots_.empty()) {
    return std::nullopt;
  }
  const Root root = roots_[random_.below(roots_.size())];
  std::vector<Point> points(options_.forks ? kPlacesPerRun * kForksPerPlace : 1);
  for (Point& point : points) {
    point = {random_.between(1, std::max<std::int64_t>(1, root.lasted_ms)), random_.next() | 1};
  }
  return with_points({root.scenario, root.seed}, std::move(points));
}

std::optional<Task> Guide::guided_branches() {
  const std::size_t scenario = random_.below(corpora_.size());
  const std::size_t each = options_.forks ? kForksPerPlace : 1;
  const std::vector<CorpusEntry> entries =
      corpora_[scenario].choose(options_.forks ? kPlacesPerRun : 1, each, random_);
  if (entries.empty()) {
    return std::nullopt;
  }
  std::vector<Point> points;
  for (const CorpusEntry& entry : entries) {
    std::generate_n(std::back_inserter(points), each, [&] { return point_for(entry.feature); });
  }
  // A point that lies before one of the origin's replaces it.
  Task task{scenario, entries.front().origin->seed, false, false, entries.front().origin->branch};
  const std::int64_t first_ms = std::ranges::min(points, {}, &Point::at_ms).at_ms;
  if (options_.forks && !task.branch.empty()) {
    for (Point& point : points) {
      point.at_ms = std::max(point.at_ms, task.branch.back().at_ms + 1);
    }
  } else {
    std::erase_if(task.branch, [&](const Point& point) { return point.at_ms >= first_ms; });
  }
  task.coverage_from_ms = first_ms;
  return task.branch.size() < kPointsMax
             ? std::optional(with_points(std::move(task), std::move(points)))
             : std::nullopt;
}

// Either a fault strikes where the feature was reached, or the last seconds before it are tried
// again with other choices.
Point Guide::point_for(const Feature& feature) {
  const bool strikes = random_.ratio(1, 2);
  const std::int64_t lead_ms =
      strikes ? 0 : random_.between(0, std::int64_t{1} << random_.between(4, 12));
  return {std::max<std::int64_t>(1, feature.at_ms - lead_ms), random_.next() | 1,
          !strikes || random_.ratio(1, 2), strikes, feature.host};
}

Task Guide::with_points(Task task, std::vector<Point> points) {
  task.compared = random_.ratio(options_.repeat_percent, 100);
  if (!options_.forks || task.compared) {
    task.branch.push_back(points.front());
    if (task.coverage_from_ms) {
      task.coverage_from_ms = points.front().at_ms;
    }
    return task;
  }
  if (random_.ratio(kShortPercent, 100)) {
    task.forks_last_ms = kShort_ms;
  } else {
    points.resize(std::min(points.size(), kForksPerPlace));
  }
  std::ranges::sort(points, {},
                    [](const Point& point) { return std::pair(point.at_ms, point.future); });
  task.forks = std::move(points);
  return task;
}

// The features of a failing run are not kept, or the search would dwell on a known failure.
std::vector<Task> Guide::take(const Done& done) {
  const Ending& ending = done.first;
  const Task& task = ending.task;
  spent_us_ += ending.wall_us;
  if (!task.forks.empty()) {
    return take_forks(ending);
  }
  branches_ += task.branch.empty() ? 0 : 1;
  const Result* const result = ending.result ? &*ending.result : nullptr;
  const Novelty novelty = result == nullptr || kind_of(result->outcome)
                              ? Novelty::nothing
                              : corpora_[task.scenario].add({task.seed, task.branch}, *result,
                                                            options_.spent_us + spent_us_, random_);
  if (task.branch.empty() || task.coverage_from_ms == 0) {
    take_seed(ending, novelty);
  } else {
    credit_events_ -= work_of(result);
  }
  return {};
}

// A new seed finds a common failure sooner than a branch does. So the branches' share of all work
// is that of the stale seeds, up to three quarters. Blind ones get half. A seed is stale if it
// holds and reaches nothing new, and half so if only pairs are new.
void Guide::take_seed(const Ending& ending, Novelty novelty) {
  constexpr std::int64_t kMemory_seeds = 16;
  constexpr std::array<std::int64_t, 3> kStale_permille{1000, 500, 0};  // by Novelty
  const bool holds = ending.result && !kind_of(ending.result->outcome);
  const std::int64_t stale_permille =
      holds ? kStale_permille.at(static_cast<std::size_t>(novelty)) : 0;
  stale_permille_ += (stale_permille - stale_permille_) / kMemory_seeds;
  const std::int64_t share_permille =
      std::min<std::int64_t>(stale_permille_, options_.mode == SearchMode::guided ? 750 : 500);
  credit_events_ +=
      work_of(ending.result ? &*ending.result : nullptr) * share_permille / (1000 - share_permille);
  if (options_.mode == SearchMode::branches && holds && roots_.size() < kRootsMax) {
    roots_.push_back({ending.task.scenario, ending.task.seed, ending.result->virtual_us / 1000});
  }
}

// If the worker has died or hung, any of its forks may be the reason.
std::vector<Task> Guide::take_forks(const Ending& ending) {
  std::vector<Task> suspects;
  const Task& task = ending.task;
  credit_events_ -= work_of(ending.result ? &*ending.result : nullptr);
  const std::size_t count = ending.result ? ending.result->forks.size() : task.forks.size();
  for (std::size_t fork = 0; fork < count; ++fork) {
    Task whole = task_of_fork(task, fork);
    const Result* const result = ending.result ? &ending.result->forks[fork] : nullptr;
    if (result == nullptr || kind_of(result->outcome)) {
      suspects.push_back(std::move(whole));
      continue;
    }
    ++branches_;
    credit_events_ -= work_of(result);
    corpora_[task.scenario].add({task.seed, whole.branch}, *result, options_.spent_us + spent_us_,
                                random_);
  }
  return suspects;
}

}  // namespace fuzz
