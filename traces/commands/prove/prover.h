// What `prove` needs to know of a system, and the command itself. Prover is released;
// system_prover.h adapts any system to it.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "traces/commands/prove/proof.h"
#include "traces/commands/system.h"
#include "traces/commands/words.h"

namespace aim {
struct Seen;
struct Targets;
}  // namespace aim

namespace commands {

// The group in --help of the options that only the search of faults has.
inline constexpr const char* kOfFaults = "Faults";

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

// The options of the command.
struct Proving {
  std::size_t jobs = 1;
  Shard shard;
  std::int64_t deadline_us = INT64_MAX;  // of terminal::monotonic_us()
  std::uint64_t memory_bytes = 0;
  std::string findings;
  bool is_quiet = false;  // no progress
  unsigned faults = 1;    // in one run
  std::uint64_t seed = 1;
  std::int64_t lasts_ms = 0;  // of a delay, a partition or an outage
  std::int64_t from_ms = 0;   // faults begin in this time
  std::int64_t until_ms = INT64_MAX;
  OrderBounds orders = {};

  // Sets code and message of `proof` if the time is over, or the user has interrupted.
  bool stops(Proof& proof) const;
};

// One run without faults, and which faults it must survive.
struct FaultSpace {
  traces::Trace recipe;
  std::string bounds;  // of the run
  faults::Json bounds_json;
  Scope scope;
  std::function<bool(const faults::Fault&)> allows = {};  // empty: all
  // Whether a message is about what users want, for pairs of faults. Empty: all are.
  std::function<bool(std::string_view bytes)> is_causal = {};
  // Workloads in which one submission is repeated, each after its description.
  std::vector<std::pair<std::string, faults::Json>> repeats = {};
  // For aimed faults, in place of those at each message and task. `watch` makes a run, and returns
  // its trace as text; `seen` gets its calls.
  struct Calls {
    std::shared_ptr<const aim::Targets> targets;
    std::shared_ptr<const aim::Targets> for_pairs;
    std::function<std::string(const traces::Trace&, const aim::Targets&, aim::Seen& seen)> watch;
  };
  std::optional<Calls> calls = std::nullopt;
};

// Errors everywhere: faults::InputError.
struct Prover {
  Prover() = default;
  Prover(const Prover&) = delete;
  Prover& operator=(const Prover&) = delete;
  virtual ~Prover() = default;

  virtual std::string about() const = 0;  // for --help
  virtual void add_options(CLI::App& /*command*/) {}
  // The searches through all orders of events, if the system has a model.
  virtual std::vector<std::function<Proof()>> orders(const Proving& /*how*/) { return {}; }
  virtual std::vector<FaultSpace> universes(const Proving& how) = 0;
  // Those with FaultSpace::calls.
  virtual std::vector<FaultSpace> scenes(const Proving& /*how*/) { return {}; }
};

}  // namespace commands
