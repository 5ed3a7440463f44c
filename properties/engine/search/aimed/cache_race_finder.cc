#include "properties/engine/search/aimed/cache_race_finder.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <set>
#include <string>

#include "properties/engine/search/aimed/race_finder.h"

namespace aim {
namespace {

using Names = std::set<std::string>;

bool have_one_in_common(const Names& a, const Names& b) {
  return std::ranges::find_first_of(a, b) != a.end();
}

bool is_at_redis(const calls::Call& call) { return call.protocol == calls::Protocol::redis; }

// The fills of one site.
struct Cache {
  std::vector<PlacedCall> fills;
  Names tables;
  Names keys;  // that their requests read or write
};

class CacheRaceFinder {
 public:
  explicit CacheRaceFinder(RunCalls& run) : run_(run) {
    for (const PlacedCall& it : run.all()) {
      if (run.fills_a_cache(it)) {
        add_fill(it);
      } else if (is_at_redis(run.call_of(it)) && !run.call_of(it).request.writes.empty()) {
        redis_writes_.push_back(it);
      }
    }
  }

  std::vector<SeenRace> find() {
    for (const auto& [site, cache] : caches_) {
      add_early_invalidation(cache);
      add_early_invalidations_of_other_keys(cache);
      add_late_fill(cache);
    }
    return races_;
  }

  std::vector<Place> last_invalidations() const {
    constexpr std::size_t kMostSites = 2;
    Names cached;
    for (const auto& [site, cache] : caches_) {
      cached.insert(cache.keys.begin(), cache.keys.end());
    }
    std::vector<Place> places;
    for (const PlacedCall& write : redis_writes_ | std::views::reverse) {
      std::size_t last_for = 0;
      for (const std::string& key : run_.call_of(write).request.writes) {
        last_for += cached.erase(key);
      }
      if (last_for > 0 && places.size() < kMostSites &&
          std::ranges::count(places, write.site, &Place::site) == 0) {
        places.push_back({.site = write.site, .call = write.number});
      }
    }
    return places;
  }

 private:
  void add_fill(const PlacedCall& write) {
    Names tables;
    Names keys;
    for (const PlacedCall& it : run_.work_of(write)) {
      const calls::Call& call = run_.call_of(it);
      if (is_at_redis(call)) {
        keys.insert(call.request.reads.begin(), call.request.reads.end());
        keys.insert(call.request.writes.begin(), call.request.writes.end());
      } else if (call.is_at_store() && it.call < write.call) {
        tables.insert(call.request.reads.begin(), call.request.reads.end());
      }
    }
    if (!tables.empty()) {
      Cache& cache = caches_[write.site];
      cache.fills.push_back(write);
      cache.tables.merge(tables);
      cache.keys.merge(keys);
    }
  }

  // The first effect after it, in its request or job, that changes one of the tables.
  std::optional<PlacedCall> commit_after(const PlacedCall& invalidation, const Names& tables) {
    const auto changes_a_table = [&](const PlacedCall& it) {
      return have_one_in_common(run_.call_of(it).request.writes, tables);
    };
    for (const PlacedCall& it : run_.work_of(invalidation)) {
      if (it.call > invalidation.call && run_.is_effect(it) &&
          std::ranges::any_of(run_.changes_of(it), changes_a_table)) {
        return it;
      }
    }
    return std::nullopt;
  }

  // The reader is the next request of the kind that fills the cache, or else the last one.
  void add_early_invalidation(const Cache& cache) {
    for (const PlacedCall& write : redis_writes_ | std::views::reverse) {
      const std::optional<PlacedCall> commit =
          have_one_in_common(run_.call_of(write).request.writes, cache.keys)
              ? commit_after(write, cache.tables)
              : std::nullopt;
      if (!commit) {
        continue;
      }
      PlacedCall reader = run_.root_of(cache.fills.front());
      for (const PlacedCall& it : run_.in_time()) {
        if (it.site == reader.site && reader.call < commit->call) {
          reader = it;
        }
      }
      add(SeenRace::Kind::early_invalidation, *commit, reader);
      return;
    }
  }

  // The last invalidation of the run may be of a key that nobody reads afterwards. For any key only
  // its last one matters, because that would remove what an earlier race has left.
  void add_early_invalidations_of_other_keys(const Cache& cache) {
    constexpr std::size_t kMostRaces = 3;
    const std::size_t most = races_.size() + kMostRaces;
    Names invalidated_later;
    for (const PlacedCall& write : redis_writes_ | std::views::reverse) {
      const Names& keys = run_.call_of(write).request.writes;
      if (!have_one_in_common(keys, cache.keys) || have_one_in_common(keys, invalidated_later)) {
        continue;
      }
      const bool is_last_of_run = invalidated_later.empty();
      invalidated_later.insert(keys.begin(), keys.end());
      const std::optional<PlacedCall> commit = commit_after(write, cache.tables);
      if (is_last_of_run || !commit || races_.size() == most) {
        continue;
      }
      const auto read = std::ranges::find_if(run_.all(), [&](const PlacedCall& it) {
        const calls::Call& call = run_.call_of(it);
        return it.call > commit->call && is_at_redis(call) &&
               have_one_in_common(call.request.reads, keys);
      });
      if (read != run_.all().end()) {
        add(SeenRace::Kind::early_invalidation, *commit, run_.root_of(*read));
      }
    }
  }

  void add_late_fill(const Cache& cache) {
    for (const PlacedCall& write : redis_writes_ | std::views::reverse) {
      for (const PlacedCall& fill : cache.fills | std::views::reverse) {
        if (fill.call < write.call && have_one_in_common(run_.call_of(fill).request.writes,
                                                         run_.call_of(write).request.writes)) {
          add(SeenRace::Kind::late_fill, fill, write);
          return;
        }
      }
    }
  }

  void add(SeenRace::Kind kind, const PlacedCall& delayed, const PlacedCall& rival) {
    const std::chrono::microseconds apart(std::abs(run_.between_us(delayed, rival)));
    if (apart < run_.targets().longest_hold) {
      races_.push_back({.kind = kind,
                        .site = delayed.site,
                        .rival = rival.site,
                        .delays = {delay_until(run_, delayed, rival)},
                        .has_evidence = true});
    }
  }

  RunCalls& run_;
  std::map<std::size_t, Cache> caches_;   // by site
  std::vector<PlacedCall> redis_writes_;  // that are no fills
  std::vector<SeenRace> races_;
};

}  // namespace

std::vector<SeenRace> find_cache_races(RunCalls& run) { return CacheRaceFinder(run).find(); }

std::vector<Place> find_last_invalidations(RunCalls& run) {
  return CacheRaceFinder(run).last_invalidations();
}

}  // namespace aim
