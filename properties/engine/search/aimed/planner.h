// Decides which aimed faults each run gets. It makes no runs itself, and its plans depend only on
// the results of earlier rounds, so the number of jobs changes nothing.
//
// The first runs have no faults, and show the call sites of a few seeds. The first seed gets all
// aims. The others get the most promising delays again, because the seed decides what the clients
// do. Each later run tries as many aims as fit (pack.h), the most promising first. Shrinking tells
// afterwards which were needed. A site that only a fault reveals gets its own aims, on top of the
// faults that have led there.
//
// The kinds of aims take turns: each further aim of a kind counts a little less. So a large program
// with hundreds of aims of a promising kind does not keep the other kinds waiting.
//
// The faults of one run can hide each other: one may turn the call that another is aimed at into a
// failing one, or cause a retry that repairs the damage. So when nothing else is left, each aim
// that has only been tried beside others gets a run of its own.
//
// Races (races.h) share a run only with each other, so that what they find needs no other fault.
//
// A system may have several scenes, which take turns. In small ones an aim counts less for each
// scene that has been given it already, so different scenes begin with different aims. Scenes with
// random faults get new seeds instead of aims, as long as the others have aims left. Once each has
// had a few runs, most runs go to the single faults at the provider, until all of these are tried.
// The first scenes (Targets::is_first) get their aims while the others have their runs without
// faults, and then every second run, until each of their single faults is tried.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "faults/plan.h"
#include "properties/engine/observed/coverage.h"
#include "properties/engine/search/aimed/aims.h"

namespace aim {

struct Planned {
  std::uint64_t seed = 1;
  faults::Plan plan;
  std::size_t scene = 0;
  std::int64_t until_ms = 0;  // as Task::aimed_until_ms
};

class Planner {
 public:
  struct Share {
    std::uint64_t most_runs = UINT64_MAX;
    // Of the aims that the runs without faults show. What follows from one belongs to its shard.
    std::uint64_t shard = 0;
    std::uint64_t shards = 1;
    std::uint64_t first_seed = 1;
  };

  // Ownership: `scenes` outlive it.
  Planner(std::span<const Targets> scenes, const Share& share);

  // Runs that may be made at the same time. Empty: the search is over.
  std::vector<Planned> next_round();
  // Call it for the runs of that round, in their order. `seen`: null if the run has died.
  // Returns the part of `seen` that has taught it something. In its place, that leads to the same
  // plans.
  std::optional<Seen> learn(std::size_t run, std::optional<Seen> seen);
  // Whether a list of single faults has priority: those of the first scenes, or at the provider.
  bool has_priority_list() const { return prefers_first_ || prefers_provider_; }
  Coverage coverage() const;
  Coverage counts() const;  // without `left`

 private:
  // What leads to a site.
  struct Path {
    std::size_t scene = 0;
    std::uint64_t seed = 0;  // counted from Share::first_seed
    std::vector<faults::Fault> faults;
    int depth = 0;  // 0: there are none
  };
  // `waiting_first`: for a run in which no other fault strikes before it.
  // `shared`: it has taken effect, but only in a run with other aims.
  enum class State : std::uint8_t {
    waiting,
    waiting_first,
    waiting_alone,
    planned,
    shared,
    done,
    missed
  };
  struct Entry {
    Aim aim;
    std::size_t path = 0;
    State state = State::waiting;
    bool is_tried = false;                                    // it has taken effect in some run
    int misses = 0;                                           // runs in which it has not
    faults::Outcome outcome = faults::Outcome::never_struck;  // of its latest run
    // In a small scene: indices in `uses_`, of its words, and of these with its outcome.
    std::size_t kin = 0;
    std::size_t close_kin = 0;

    bool is_waiting() const {
      return state == State::waiting || state == State::waiting_first ||
             state == State::waiting_alone;
    }
  };
  struct Run {
    std::size_t path = 0;
    std::vector<std::size_t> entries;
    faults::Plan plan;
  };

  const Targets& targets_of(std::size_t path) const { return scenes_[paths_[path].scene]; }
  Planned planned(std::size_t path, faults::Plan plan) const;
  int rank_for_repetition(const Entry& entry) const;
  // `scene`: null for all.
  std::vector<std::size_t> by_rank(std::optional<std::size_t> scene) const;
  bool is_single_at_provider(const Entry& entry) const;
  bool is_single_of_first(const Entry& entry) const;
  void add_calm_runs(std::uint64_t most);
  Run next_run(bool is_only_of_first);
  Run next_run_among(bool (Planner::*is_wanted)(const Entry&) const, std::size_t& turn);
  Run next_run_of_any_aims();
  Run pack(const std::vector<std::size_t>& order);
  Run run_alone(const std::vector<std::size_t>& order);
  void make_plan(Run& run) const;
  std::int64_t end_of_faults_ms(const Run& run) const;
  void add_random_runs(std::uint64_t count);
  void note_miss(Entry& entry, bool was_alone) const;
  void learn_of_aims(const Run& run, const Seen& seen);
  void learn_of_sites(const Run& run, const Seen& seen);
  void learn_of_races(const Run& run, const Seen& seen);
  void note_cause_of(const SeenSite& site, const Run& run, const Seen& seen);
  std::size_t path_to(const SeenSite& site, const Run& run, const Seen& seen);
  bool has_tried_elsewhere(const Entry& entry) const;
  std::vector<Aim> own_share_of(std::vector<Aim> aims);
  std::size_t kinship_of(const std::string& words);
  void add(std::vector<Aim> aims, std::size_t path, int more_rank);

  const std::span<const Targets> scenes_;
  const Share share_;
  std::vector<Path> paths_;  // those without faults come first
  std::size_t calm_paths_ = 0;
  std::size_t first_scenes_ = 0;  // their paths begin `paths_`
  std::size_t calm_runs_ = 0;     // that were planned
  std::vector<std::size_t> random_scenes_;
  std::uint64_t random_runs_ = 0;  // beyond those of the first paths
  std::vector<Entry> entries_;
  std::vector<std::set<Site>> operations_;       // of each scene: the sites, without `serving`
  std::map<std::string, std::size_t> kinships_;  // indices in `uses_`
  std::vector<int> uses_{0};       // how often such aims were planned; the first stays 0
  std::size_t turn_ = 0;           // the scene that gets the next run
  std::size_t provider_turn_ = 0;  // the same, for a run at the provider
  std::size_t first_turn_ = 0;     // the same, among the first scenes
  bool is_turn_of_first_ = false;
  bool prefers_first_ = false;
  std::set<Site> instructive_;  // the sites of the latest run that have added aims
  std::uint64_t aimed_runs_ = 0;
  bool prefers_provider_ = false;
  std::set<std::string> races_;     // in words
  std::set<std::string> fruitful_;  // kinds of aims (Aim::what) that have led to a new effect
  std::vector<Run> round_;
  std::uint64_t sites_ = 0;
  std::uint64_t dealt_ = 0;  // aims, to all shards
  std::uint64_t planned_runs_ = 0;
  std::uint64_t tried_ = 0;
  std::uint64_t shared_ = 0;  // of these, the ones that have not had a run of their own
  std::uint64_t runs_ = 0;
};

}  // namespace aim
