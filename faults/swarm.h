// Draws a plan from a seed by swarm testing: each run leaves some kinds of faults out altogether,
// because many failures appear only when a certain kind is absent (Groce et al., "Swarm Testing",
// ISSTA 2012). Each kind and each fault has its own random stream. Only faults that must be
// survived (atlas.h) are drawn.
//
// The ranges are limited so that a run can still finish its work in the time that the scenario
// grants after the last fault: if a link carries 1 kB/s for a minute, it is no defect when a user
// is late. For the same reason, overlapping slow-disk faults do not multiply. Three of them would
// make a single sync last 38 s, and a disk call that has begun takes its full time even after
// `heal()`.
#pragma once

#include <string>
#include <vector>

#include "faults/atlas.h"
#include "faults/plan.h"
#include "simnet/random.h"

namespace faults {

// A setting that makes a service misbehave, and the range of its values.
struct SettingTarget {
  std::string host;
  std::string name;
  std::int64_t low = 0;
  std::int64_t high = 0;
};

// Calls that belong together, so that one follows when another has failed, and the hosts that make
// them. The calls are patterns, as in simnet::CallRule.
struct CallTarget {
  std::vector<std::string> hosts;
  std::vector<std::string> calls;
};

// The hosts that may be struck, and their standing in the system.
struct SwarmTargets {
  std::vector<std::string> servers;
  std::vector<std::string> durable;  // servers whose disk holds data that matters
  // Servers that hold copies of each other's data. Faults that damage this data strike at most
  // `replicas_damaged_max` of them in a run.
  std::vector<std::string> replicas;
  std::size_t replicas_damaged_max = 0;
  std::vector<std::string> clients;
  std::vector<std::string> regions;
  std::vector<SettingTarget> settings;
  // Rare moments in the work of the replicas, by the names of their probes.
  std::vector<std::string> moments;
  Standing as_server{};  // of servers that are neither durable nor replicas
  Standing as_durable{.keeps = true};
  Standing as_replica{.keeps = true, .copies = true, .promises = true};
  // The standing of the replicas whose data may be damaged in this run.
  Standing as_minority{.keeps = true, .copies = true, .promises = true, .disk_checks = true};
  Standing as_client{.keeps = true};
  std::vector<std::string> brief_moments = {};  // further moments, which last for two disk calls
  std::vector<CallTarget> network_calls = {};
  std::vector<CallTarget> disk_calls = {};
};

struct SwarmOptions {
  std::int64_t duration_ms = 0;        // every fault has ended by then
  std::int64_t faults_per_kind = 4;    // at most, of each kind that is not left out
  std::int64_t kind_off_percent = 50;  // how often a run leaves a kind out
  // The kinds that may be drawn. Empty: usual_kinds().
  std::vector<Kind> kinds = {};
  // Each number gives other faults. The replicas whose data may be damaged stay the same, so faults
  // of several futures may meet in one plan.
  std::uint64_t future = 0;
  std::int64_t from_ms = 0;  // see earliest_ms(); less than duration_ms
};

// No fault begins before, so that a system can set itself up.
inline std::int64_t earliest_ms(const SwarmOptions& options) {
  return options.from_ms > 0 ? options.from_ms : options.duration_ms / 20;
}

Plan draw_plan(simnet::StreamKey randomness, const SwarmTargets& targets,
               const SwarmOptions& options);

// The arguments of draw_plan().
struct Swarm {
  simnet::StreamKey randomness;
  SwarmTargets targets;
  SwarmOptions options;
};

}  // namespace faults
