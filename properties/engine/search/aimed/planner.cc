#include "properties/engine/search/aimed/planner.h"

#include <algorithm>
#include <functional>
#include <tuple>
#include <utility>

#include "properties/engine/search/aimed/lasting_states.h"
#include "properties/engine/search/aimed/late_payments.h"
#include "properties/engine/search/aimed/pack.h"
#include "properties/engine/search/aimed/races.h"
#include "system/text/text.h"

namespace aim {
namespace {

constexpr int kDeepest = 2;  // so a third fault is the last
constexpr int kRankOfALevel = 2;
constexpr int kRankOfARunAlone = 4;
constexpr int kRankOfAKnownRace = 2;  // in a further seed
constexpr int kLastRankOfFurtherSeeds = 2;
// Early rounds are small, because what they reveal may be more promising than what is known.
constexpr std::uint64_t kSmallestRound = 4;
constexpr std::uint64_t kLargestRound = 32;
constexpr std::uint64_t kRunsPerRandomRun = 4;
constexpr std::uint64_t kRunsPerCalmRun = 3;  // beside the aims of the first scenes
// The first runs of each scene take its most promising aims, wherever they are. Afterwards, while
// single faults at the provider wait, one run in eight takes any aims, and one in eight is random.
constexpr std::uint64_t kFirstRunsOfAScene = 3;
constexpr std::uint64_t kRunsPerRunOfAnyAims = 8;

// With concurrent requests `serving` is a guess, so other timing alone would make new sites.
Site without_serving(Site site) {
  site.serving.clear();
  return site;
}

// What a delay brings about depends on what other clients do meanwhile, and so on the seed. A retry
// may repair what a failed request has left half done, so a seed without retries gets those too.
bool is_worth_further_seed(const Aim& aim, bool has_no_retries) {
  const faults::Fault& fault = aim.faults.front();
  const bool delays = fault.effect == faults::CallEffect::hold ||
                      fault.kind == faults::Kind::partition || fault.kind == faults::Kind::pause;
  return (delays || (has_no_retries && !repeats(fault))) && aim.rank <= kLastRankOfFurtherSeeds;
}

// Few races fit into one run, and much of what a fault does to a whole machine is the same at every
// site.
int aims_per_turn(const Aim& aim) {
  constexpr int kAtSingleCalls = 6;
  if (is_narrow(aim)) {
    return 2 * kAtSingleCalls;
  }
  return aim.is_race || !strikes_one_call(aim.faults.front()) ? 1 : kAtSingleCalls;
}

}  // namespace

Planner::Planner(std::span<const Targets> scenes, const Share& share)
    : scenes_(scenes), share_(share), operations_(scenes.size()) {
  for (std::size_t scene = 0; scene < scenes.size(); ++scene) {
    for (std::uint64_t seed = 0; seed < scenes[scene].seeds; ++seed) {
      paths_.push_back({.scene = scene, .seed = seed, .faults = {}});
    }
    if (scenes[scene].is_random) {
      random_scenes_.push_back(scene);
    }
    first_scenes_ += scenes[scene].is_first ? 1 : 0;
  }
  std::ranges::stable_sort(paths_, {}, [&](const Path& path) {
    return std::pair(path.seed, !scenes[path.scene].is_first);
  });
  prefers_first_ = first_scenes_ > 0;
  calm_paths_ = paths_.size();
}

// No two scenes have the same seed, or their users would make the same choices.
Planned Planner::planned(std::size_t path, faults::Plan plan) const {
  const std::size_t scene = paths_[path].scene;
  return {.seed = share_.first_seed + (paths_[path].seed * scenes_.size()) + scene,
          .plan = std::move(plan),
          .scene = scene};
}

std::vector<std::size_t> Planner::by_rank(std::optional<std::size_t> scene) const {
  std::vector<std::size_t> order;
  std::vector<int> ranks(entries_.size());
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    if (const Entry& entry = entries_[i]; !scene || paths_[entry.path].scene == *scene) {
      order.push_back(i);
      ranks[i] = entry.aim.rank + rank_for_repetition(entry) -
                 (fruitful_.contains(entry.aim.what) ? 1 : 0);
    }
  }
  const auto key = [&](std::size_t i) {
    return std::tuple(ranks[i], !entries_[i].aim.is_race, uses_[entries_[i].close_kin], i);
  };
  std::ranges::sort(order, {}, key);
  std::map<std::pair<std::size_t, std::string>, int> earlier;  // by path and kind
  for (const std::size_t i : order) {
    const auto& [aim, path] = std::tie(entries_[i].aim, entries_[i].path);
    if (!targets_of(path).is_small) {
      ranks[i] += earlier[{path, aim.what}]++ / aims_per_turn(aim);
    }
  }
  std::ranges::sort(order, {}, key);
  return order;
}

Planner::Run Planner::pack(const std::vector<std::size_t>& order) {
  const auto first =
      std::ranges::find_if(order, [this](std::size_t i) { return entries_[i].is_waiting(); });
  if (first == order.end()) {
    return {};
  }
  Run run{.path = entries_[*first].path, .entries = {*first}, .plan = {}};
  const State state = std::exchange(entries_[*first].state, State::planned);
  if (state == State::waiting_alone) {
    return run;
  }
  Pack pack(entries_[*first].aim, targets_of(run.path), state == State::waiting_first);
  for (const std::size_t index : order) {
    Entry& entry = entries_[index];
    if (entry.path == run.path && entry.state == State::waiting && pack.add(entry.aim)) {
      entry.state = State::planned;
      run.entries.push_back(index);
    }
  }
  return run;
}

Planner::Run Planner::run_alone(const std::vector<std::size_t>& order) {
  const auto index =
      std::ranges::find(order, State::shared, [this](std::size_t i) { return entries_[i].state; });
  if (index == order.end()) {
    return {};
  }
  entries_[*index].state = State::planned;
  return {.path = entries_[*index].path, .entries = {*index}, .plan = {}};
}

bool Planner::is_single_at_provider(const Entry& entry) const {
  const Targets& targets = targets_of(entry.path);
  return targets.is_small && paths_[entry.path].depth == 0 &&
         targets.services[entry.aim.site.callee].is_provider;
}

bool Planner::is_single_of_first(const Entry& entry) const {
  return targets_of(entry.path).is_first && paths_[entry.path].depth == 0;
}

// It has no entries if no aims are left.
Planner::Run Planner::next_run(bool is_only_of_first) {
  Run run;
  is_turn_of_first_ = first_scenes_ > 0 && (is_only_of_first || !is_turn_of_first_);
  if (is_turn_of_first_) {
    run = next_run_among(&Planner::is_single_of_first, first_turn_);
    prefers_first_ = !run.entries.empty();
  }
  if (run.entries.empty() && !is_only_of_first) {
    if (++aimed_runs_ > kFirstRunsOfAScene * scenes_.size() &&
        aimed_runs_ % kRunsPerRunOfAnyAims != 0) {
      run = next_run_among(&Planner::is_single_at_provider, provider_turn_);
      prefers_provider_ = !run.entries.empty();
    }
    if (run.entries.empty()) {
      run = next_run_of_any_aims();
    }
  }
  for (const std::size_t index : run.entries) {
    if (const Entry& entry = entries_[index]; entry.kin != 0) {
      ++uses_[entry.kin];
      ++uses_[entry.close_kin];
    }
  }
  return run;
}

// Of the next scene that has such aims left.
Planner::Run Planner::next_run_among(bool (Planner::*is_wanted)(const Entry&) const,
                                     std::size_t& turn) {
  std::set<std::size_t> scenes;
  for (const Entry& entry : entries_) {
    if (entry.is_waiting() && (this->*is_wanted)(entry)) {
      scenes.insert(paths_[entry.path].scene);
    }
  }
  if (scenes.empty()) {
    return {};
  }
  const auto next = scenes.lower_bound(turn);
  const std::size_t scene = next == scenes.end() ? *scenes.begin() : *next;
  turn = scene + 1;
  std::vector<std::size_t> order = by_rank(scene);
  std::erase_if(order, [&](std::size_t i) { return !(this->*is_wanted)(entries_[i]); });
  return pack(order);
}

// Of the next scene that has aims left.
Planner::Run Planner::next_run_of_any_aims() {
  for (std::size_t tries = 0; tries < scenes_.size(); ++tries) {
    const std::vector<std::size_t> order = by_rank(turn_++ % scenes_.size());
    Run run = pack(order);
    if (run.entries.empty()) {
      run = run_alone(order);
    }
    if (!run.entries.empty()) {
      return run;
    }
  }
  return {};
}

void Planner::make_plan(Run& run) const {
  std::vector<faults::Fault>& faults = run.plan.faults = paths_[run.path].faults;
  for (const std::size_t index : run.entries) {
    faults.insert(faults.end(), entries_[index].aim.faults.begin(),
                  entries_[index].aim.faults.end());
  }
  for (faults::Fault& fault : faults) {
    fault.at_ms = targets_of(run.path).from.count();
  }
}

// A call that only a fault has revealed may come long after all calls of a run without faults.
std::int64_t Planner::end_of_faults_ms(const Run& run) const {
  constexpr std::int64_t kMargin_ms = 1000;
  std::int64_t end_ms = 0;
  for (const std::size_t index : run.entries) {
    const Aim& aim = entries_[index].aim;
    for (std::size_t i = 0; i < aim.choices.size(); ++i) {
      const std::int64_t lasts_ms = repeats(aim.faults[i]) ? 0 : aim.faults[i].for_ms;
      end_ms = std::max(end_ms, (aim.choices[i].front().at_us / 1000) + lasts_ms + kMargin_ms);
    }
  }
  return end_ms;
}

void Planner::add_random_runs(std::uint64_t count) {
  for (; count > 0; --count, ++random_runs_) {
    const std::size_t scene = random_scenes_[random_runs_ % random_scenes_.size()];
    const std::uint64_t turn = random_runs_ / random_scenes_.size();
    round_.push_back({.path = paths_.size(), .entries = {}, .plan = {}});
    paths_.push_back({.scene = scene,
                      .seed = scenes_[scene].seeds + (turn * share_.shards) + share_.shard,
                      .faults = {}});
  }
}

// Another seed is of no use to a project whose first run shows no site. A scene gets its aims only
// after these runs, so that all shards know the same when they deal the aims.
void Planner::add_calm_runs(std::uint64_t most) {
  const std::size_t end = calm_runs_ < first_scenes_    ? first_scenes_
                          : calm_runs_ < scenes_.size() ? scenes_.size()
                          : sites_ > 0                  ? calm_paths_
                                                        : 0;
  while (calm_runs_ < end && round_.size() < most) {
    round_.push_back({.path = calm_runs_++, .entries = {}, .plan = {}});
  }
}

std::vector<Planned> Planner::next_round() {
  round_.clear();
  const std::uint64_t size = std::min(std::clamp(planned_runs_ / 2, kSmallestRound, kLargestRound),
                                      share_.most_runs - planned_runs_);
  const bool knows_first = first_scenes_ > 0 && calm_runs_ >= first_scenes_;
  add_calm_runs(knows_first ? (size + kRunsPerCalmRun - 1) / kRunsPerCalmRun : size);
  const bool is_calm = !round_.empty();
  const std::uint64_t runs_per_random_run =
      prefers_provider_ ? kRunsPerRunOfAnyAims : kRunsPerRandomRun;
  const std::uint64_t random = random_scenes_.empty() || is_calm ? 0 : size / runs_per_random_run;
  while ((!is_calm || knows_first) && round_.size() + random < size) {
    Run run = next_run(is_calm);
    if (run.entries.empty()) {
      break;
    }
    make_plan(run);
    round_.push_back(std::move(run));
  }
  if (!is_calm && !round_.empty()) {
    add_random_runs(random);
  }
  planned_runs_ += round_.size();
  std::vector<Planned> runs;
  runs.reserve(round_.size());
  for (const Run& run : round_) {
    runs.emplace_back(planned(run.path, run.plan)).until_ms = end_of_faults_ms(run);
  }
  return runs;
}

std::optional<Seen> Planner::learn(std::size_t run, std::optional<Seen> seen) {
  ++runs_;
  const Run& made = round_.at(run);
  if (!seen) {
    return seen;
  }
  instructive_.clear();
  const bool is_random = targets_of(made.path).is_random;
  if (!is_random) {
    learn_of_aims(made, *seen);
    learn_of_races(made, *seen);
    learn_of_sites(made, *seen);
  }
  // Races and the like refer to sites by their indices, and only a run without faults has them.
  if (is_random || !made.plan.faults.empty()) {
    std::erase_if(seen->sites,
                  [this](const SeenSite& it) { return !instructive_.contains(it.site); });
    seen = Seen{.sites = std::move(seen->sites),
                .struck_us = std::move(seen->struck_us),
                .outcomes = std::move(seen->outcomes)};
  }
  return seen;
}

// Another aim of the run may have kept the call from being made. So the aim is tried before all
// others of a run, and much later alone. An aim that is not promising just shares another run.
// The aims of a small scene do not know the times of their calls, so they share two further runs.
void Planner::note_miss(Entry& entry, bool was_alone) const {
  const bool had_moved = move_back(entry.aim);
  const bool is_small = targets_of(entry.path).is_small;
  const bool is_again = ++entry.misses > (is_small ? 2 : 1);
  entry.state = was_alone && !had_moved          ? State::missed
                : is_again                       ? State::waiting_alone
                : entry.aim.rank > 0 || is_small ? State::waiting
                                                 : State::waiting_first;
  entry.aim.rank += is_again || is_small ? kRankOfARunAlone : 0;
}

void Planner::learn_of_aims(const Run& run, const Seen& seen) {
  std::size_t fault = paths_[run.path].faults.size();
  for (const std::size_t index : run.entries) {
    const Aim aim = entries_[index].aim;
    const auto outcomes = std::span(seen.outcomes).subspan(fault, aim.faults.size());
    fault += outcomes.size();
    if (entries_[index].is_tried) {
      entries_[index].state = State::done;
      --shared_;
      continue;
    }
    entries_[index].outcome = std::ranges::max(outcomes.first(outcomes.size() - aim.supporting));
    if (entries_[index].outcome != faults::Outcome::took_effect) {
      note_miss(entries_[index], run.entries.size() == 1);
      continue;
    }
    const bool is_shared = run.entries.size() > 1;
    entries_[index].state = is_shared ? State::shared : State::done;
    entries_[index].is_tried = true;
    ++tried_;
    shared_ += is_shared ? 1 : 0;
    if (const auto site = std::ranges::find(seen.sites, aim.site, &SeenSite::site);
        site != seen.sites.end()) {
      std::vector<Aim> longer = aims_after(aim, *site, targets_of(run.path));
      if (!longer.empty()) {
        instructive_.insert(site->site);
      }
      add(std::move(longer), run.path, 0);
    }
  }
}

void Planner::learn_of_sites(const Run& run, const Seen& seen) {
  const bool has_faults = !run.entries.empty();
  const int depth = has_faults ? paths_[run.path].depth + 1 : 0;
  const Targets& targets = targets_of(run.path);
  std::set<Site>& operations = operations_[paths_[run.path].scene];
  const std::set<Site> known = operations;
  for (const SeenSite& site : seen.sites) {
    if (sites_ == kSitesLimit * scenes_.size()) {
      return;
    }
    if (site.calls.front().is_late) {
      continue;
    }
    if (!known.contains(without_serving(site.site)) && depth <= kDeepest) {
      instructive_.insert(site.site);
      note_cause_of(site, run, seen);
      std::vector<Aim> aims = aims_at(site, targets);
      operations.insert(without_serving(site.site));
      sites_ += targets.demotion && aims.empty() ? 0 : 1;
      add(has_faults ? std::move(aims) : own_share_of(std::move(aims)), path_to(site, run, seen),
          depth * kRankOfALevel);
    } else if (!has_faults) {
      std::vector<Aim> again = aims_at(site, targets);
      const bool has_no_retries = targets.has_seed_without_retries && paths_[run.path].seed == 1;
      std::erase_if(again,
                    [&](const Aim& it) { return !is_worth_further_seed(it, has_no_retries); });
      add(own_share_of(std::move(again)), run.path, static_cast<int>(paths_[run.path].seed));
    }
  }
}

// In the further seeds, other requests meet. Only the most promising kinds are tried there.
void Planner::learn_of_races(const Run& run, const Seen& seen) {
  const std::uint64_t seed = paths_[run.path].seed;
  std::vector<Aim> aims = aims_at_races(seen, targets_of(run.path));
  std::erase_if(aims, [seed](const Aim& aim) { return seed > 0 && aim.rank > 0; });
  if (seed == 0 && run.entries.empty() && targets_of(run.path).aims_at_effects) {
    std::ranges::move(aims_at_lasting_states(seen, targets_of(run.path)), std::back_inserter(aims));
    std::ranges::move(aims_at_late_payments(seen, targets_of(run.path)), std::back_inserter(aims));
  }
  for (Aim& aim : aims) {
    const bool is_new = races_.insert(words_of(aim, targets_of(run.path))).second;
    aim.rank += seed == 0 || is_new ? 0 : kRankOfAKnownRace;
  }
  add(own_share_of(std::move(aims)), run.path, seed == 0 ? 0 : 1);
}

// Its cause is taken to be the last fault that has struck before it.
void Planner::note_cause_of(const SeenSite& site, const Run& run, const Seen& seen) {
  if (!targets_of(run.path).aims_at_effects || site.role != Role::effect) {
    return;
  }
  const Aim* cause = nullptr;
  std::int64_t latest_us = 0;
  std::size_t fault = paths_[run.path].faults.size();
  for (const std::size_t index : run.entries) {
    for (std::size_t i = 0; i < entries_[index].aim.faults.size(); ++i) {
      const std::int64_t struck_us = seen.struck_us.at(fault++);
      if (struck_us >= latest_us && struck_us <= site.calls.front().at_us) {
        latest_us = struck_us;
        cause = &entries_[index].aim;
      }
    }
  }
  if (cause != nullptr) {
    fruitful_.insert(cause->what);
  }
}

// The faults of the run that have struck before the first call of the site.
std::size_t Planner::path_to(const SeenSite& site, const Run& run, const Seen& seen) {
  Path path{.scene = paths_[run.path].scene,
            .seed = paths_[run.path].seed,
            .faults = {},
            .depth = paths_[run.path].depth + 1};
  for (std::size_t i = 0; i < run.plan.faults.size(); ++i) {
    if (seen.struck_us.at(i) >= 0 && seen.struck_us[i] <= site.calls.front().at_us) {
      path.faults.push_back(run.plan.faults[i]);
    }
  }
  const auto same = std::ranges::find_if(paths_, [&](const Path& it) {
    return it.scene == path.scene && it.seed == path.seed && it.faults == path.faults;
  });
  if (same != paths_.end()) {
    return static_cast<std::size_t>(same - paths_.begin());
  }
  paths_.push_back(std::move(path));
  return paths_.size() - 1;
}

std::vector<Aim> Planner::own_share_of(std::vector<Aim> aims) {
  std::vector<Aim> own;
  for (Aim& aim : aims) {
    if (dealt_++ % share_.shards == share_.shard) {
      own.push_back(std::move(aim));
    }
  }
  return own;
}

// An aim counts less if some scene has been given it, and less again if the call had the same
// outcome there.
int Planner::rank_for_repetition(const Entry& entry) const {
  constexpr int kMost = 4;
  return std::min(uses_[entry.kin], 1) + std::min(2 * uses_[entry.close_kin], kMost);
}

std::size_t Planner::kinship_of(const std::string& words) {
  const auto [known, is_new] = kinships_.emplace(words, uses_.size());
  if (is_new) {
    uses_.push_back(0);
  }
  return known->second;
}

void Planner::add(std::vector<Aim> aims, std::size_t path, int more_rank) {
  for (Aim& aim : aims) {
    if (steps_a_clock(aim.faults) && steps_a_clock(paths_[path].faults)) {
      continue;
    }
    aim.rank += more_rank;
    Entry& entry = entries_.emplace_back(Entry{.aim = std::move(aim), .path = path});
    if (targets_of(path).is_small) {
      const std::string words = words_of(entry.aim, targets_of(path));
      entry.kin = kinship_of(words);
      entry.close_kin = kinship_of(words + "\n" + entry.aim.outcome);
    }
  }
}

// In another seed or scene, or after other faults.
bool Planner::has_tried_elsewhere(const Entry& entry) const {
  const std::string words = words_of(entry.aim, targets_of(entry.path));
  return std::ranges::any_of(entries_, [&](const Entry& other) {
    return other.is_tried && other.aim.what == entry.aim.what &&
           other.aim.site.operation == entry.aim.site.operation &&
           words_of(other.aim, targets_of(other.path)) == words;
  });
}

Coverage Planner::counts() const {
  return {
      .sites = sites_, .aims = entries_.size(), .tried = tried_, .shared = shared_, .runs = runs_};
}

Coverage Planner::coverage() const {
  Coverage coverage = counts();
  for (const std::size_t index : by_rank(std::nullopt)) {
    const Entry& entry = entries_[index];
    if (is_single_at_provider(entry)) {
      ++coverage.at_provider.aims;
      coverage.at_provider.tried += entry.is_tried ? 1 : 0;
      coverage.at_provider.without_effect += entry.state == State::missed ? 1 : 0;
    }
    if (entry.is_tried) {
      continue;
    }
    const Targets& targets = targets_of(entry.path);
    const std::string words = words_of(entry.aim, targets);
    coverage.left.push_back(fmt::format("{}{}seed {}, {}", targets.scene,
                                        targets.scene.empty() ? "" : ", ",
                                        planned(entry.path, {}).seed, words));
    if (entry.state == State::missed && !has_tried_elsewhere(entry)) {
      traces::add(coverage.blind_spots,
                  {{.kind = blind_spot_for(entry.outcome),
                    .services = {targets.services[entry.aim.site.caller].name},
                    .subject = words}});
    }
  }
  return coverage;
}

}  // namespace aim
