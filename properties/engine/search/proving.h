// The bounds of an exhaustive search, and its result.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "properties/engine/runs/fault_space.h"
#include "system/input/exit_code.h"

namespace search {

struct Proof {
  std::string title;  // such as "every single fault"; the text joins the scopes of one title
  std::string bounds;
  faults::Json bounds_json = {};
  runs::Scope scope = {};
  std::vector<std::pair<std::string, std::uint64_t>> counts = {};
  // kHolds, that of a failure, kInterrupted, or kInconclusive if it is incomplete.
  int code = input::kHolds;
  std::string property = {};     // that is violated
  std::string message = {};      // of the failure, or why it is incomplete
  std::string explanation = {};  // of the failure, with line breaks
  std::string file = {};         // that `replay` opens
  double wall_s = 0;
  std::uint64_t memory_bytes = 0;              // 0: not measured
  bool is_skipped = false;                     // there was nothing to search, as `message` says
  std::vector<std::string> final_states = {};  // that the runs have reached, if it tells them apart
  traces::BlindSpots blind_spots = {};
};

// The searches that `prove` makes for its options.
struct ProofPlan {
  std::vector<std::function<Proof()>> interleavings = {};  // they come first
  std::vector<runs::FaultSpace> fault_spaces = {};
};

// One of `count` parts of some work.
struct Shard {
  std::uint64_t index = 0;
  std::uint64_t count = 1;
};

enum class Reduction : std::uint8_t { rows, tables, none };

// Of a search through the orders of a Compose file's requests.
struct OrderBounds {
  bool is_asked = false;                   // --only does not leave it out
  std::vector<std::string> requests = {};  // patterns; empty: all
  std::size_t at_once = 2;
  std::optional<std::size_t> most_preemptions = {};
  Reduction reduction = Reduction::rows;
  bool has_faults = false;
};

// `done` and `total` may have any unit, but the same one.
using Progress =
    std::function<void(std::uint64_t done, std::uint64_t total, const std::string& detail)>;

// The options of `prove`.
struct Proving {
  std::string only = {};  // "orders", "faults" or "calls"; empty: the first two
  std::size_t jobs = 1;
  Shard shard;
  std::int64_t deadline_us = INT64_MAX;  // of terminal::monotonic_us()
  std::uint64_t memory_bytes = 0;
  std::string findings;
  // Each long step of a search asks for a display of its own, and drops it at its end.
  std::function<Progress()> begin_progress = [] { return [](auto&&...) {}; };
  unsigned faults = 1;  // in one run
  std::uint64_t seed = 1;
  std::int64_t lasts_ms = 0;  // of a delay, a partition or an outage
  std::int64_t from_ms = 0;   // faults begin in this time
  std::int64_t until_ms = INT64_MAX;
  OrderBounds orders = {};

  bool includes(std::string_view search) const {
    return only.empty() ? search != "calls" : only == search;
  }
  // Sets code and message of `proof` if the time is over, or the user has interrupted.
  bool stops(Proof& proof) const;
};

}  // namespace search
