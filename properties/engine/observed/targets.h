// What the aimed search may strike, and how.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "faults/fault.h"
#include "properties/engine/observed/seen.h"
#include "simnet/time.h"

namespace aim {

// A way in which a service can be told to misbehave: a fault of the kind `setting`.
struct Misbehaviour {
  std::string what;  // in words, such as "store a 500 under the key"
  std::string setting;
  std::int64_t value = 0;
  std::int64_t for_ms = 0;              // from the request on
  std::vector<std::string> operations;  // on which it has an effect; patterns as for fnmatch(3)
  int rank = 0;                         // as in actions.cc, where 0 is first and 9 is last
  std::int64_t shows_within_s = 0;      // if its effect comes later than the answer
};

// Machines that run the same program.
struct Service {
  std::string name;
  std::vector<std::string> machines;
  std::vector<faults::Kind> kinds = {};  // of the faults that it must survive
  bool is_client = false;
  bool is_provider = false;  // of payments
  std::vector<Misbehaviour> misbehaviours = {};
  std::uint64_t start_up_calls = 0;  // the system calls of one machine, which each restart costs

  bool takes(faults::Kind kind) const { return std::ranges::count(kinds, kind) != 0; }
};

inline constexpr std::chrono::seconds kUsualLongestHold{70};
inline constexpr std::uint64_t kUsualSeeds = 3;
inline constexpr int kUsualRankOfARung = 5;

// Of one scene: a system with a workload, of which the search makes many runs.
struct Targets {
  // How much later than usual the aims of a site are tried. Null: it gets none.
  using Demotion = std::function<std::optional<int>(const Service& caller, const Service& callee,
                                                    const SeenSite& seen)>;

  std::string scene;                 // its name in reports; empty: the search has only one
  std::size_t scenario = 0;          // of the campaign, as in fuzz::Task
  std::vector<Service> services;     // the calls of other machines are left alone
  std::chrono::milliseconds from{};  // when faults begin, and with them the count of calls
  std::chrono::milliseconds longest_hold = kUsualLongestHold;
  std::chrono::milliseconds longest_outage = kUsualLongestHold;  // a pause, or a partition
  int rank_of_a_rung = kUsualRankOfARung;  // how much later a longer fault is tried
  std::uint64_t seeds = kUsualSeeds;       // how many the runs have
  Demotion demotion;                       // empty: all sites are alike
  // False for services that call mostly on their own, for which Site::serving would be arbitrary.
  bool has_serving = true;
  // Its few clients do the same independently. So an aim strikes one call, and a run has different
  // aims at the calls of one site.
  bool is_small = false;
  // Its own faults strike at random. It gets no aims, but a share of each round for new seeds.
  bool is_random = false;
  bool is_first = false;     // its single faults find the most for their cost, so they come early
  bool has_threads = false;  // the services are guests, whose threads can be stalled one by one
  // Its faults name their requests, and come first at the calls that have an effect (effects.h).
  bool aims_at_effects = false;
  bool may_prolong_faults = true;  // so that a long one has its full length
  bool may_repeat = true;
  bool may_repeat_posts = false;                 // those of clients that have no idempotency key
  std::vector<std::string> never_repeated = {};  // patterns of operations, as for fnmatch(3)
  // In the second seed its clients give up after a failed request, and in the others they repeat.
  bool has_seed_without_retries = false;
  std::chrono::seconds date = simnet::kUsualDate;  // as World::date()

  // A provider sends its events on its own.
  bool has_serving_at(std::size_t caller) const {
    return has_serving && !services[caller].is_provider;
  }
};

}  // namespace aim
