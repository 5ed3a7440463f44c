// The kinds of aimed faults: how promising each is at a site, whether the site may get it, and the
// fault of a plan that carries it out.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "faults/fault.h"
#include "properties/engine/observed/seen.h"
#include "properties/engine/observed/targets.h"

namespace aim {

inline constexpr std::int64_t kBrief_ms = 800;  // below the usual time limits
// Each lies beyond a usual time limit: 10 s, a minute, 10 minutes, an hour, and all that is
// allowed.
inline constexpr std::array<std::int64_t, 5> kLadder_ms{11'000, 70'000, 660'000, 3'900'000,
                                                        faults::kDay_ms};
inline constexpr std::int64_t kLong_ms = kLadder_ms.front();

inline constexpr int kNot = -1;  // in place of a rank: it is not tried

// By what the call does. The lowest is tried first.
struct Ranks {
  int payment;
  int write;
  int read;
  int other;
};

enum class On : std::uint8_t { call, caller, callee, link };

struct Action {
  const char* what;
  Ranks ranks;
  std::size_t most_calls;  // of the site, in one run
  faults::CallMoment moment;
  faults::Kind kind;
  On on;
  std::int64_t length_ms;  // of a clock jump: its size
  faults::CallEffect effect = faults::CallEffect::lose;
  bool waits_half_the_call = false;
  int status = 0;     // of an error that the provider answers with
  int disk_call = 0;  // of a power cut: 1 strikes the sync, and 2 the next disk call
};

// For an aim that has its own words and rank. It strikes at the request.
Action action_of(faults::Kind kind, On on, std::int64_t length_ms);
Action hold_for(std::int64_t length_ms);

std::span<const Action> actions();
// Those for a site of Access::sync.
std::span<const Action> sync_actions();

// The actions for the events of a provider. With `most_calls` 0 an action strikes every event, and
// otherwise the first event of each kind.
std::span<const Action> event_actions();
inline constexpr const char* kOneEventOfEachKindLate = "send one event of each kind late";

// `patterns`: as for fnmatch(3).
bool matches(const std::vector<std::string>& patterns, const std::string& operation);

bool is_allowed(const Action& action, const SeenSite& seen, const Targets& targets);

// Whether a server calls another service over HTTP there, and not only as a proxy.
bool is_to_outside_service(const SeenSite& seen, const Targets& targets);

// By the access and the role of the site, and by its gaps.
int rank_of(const Action& action, const SeenSite& seen, const Targets& targets);

// `call`: an index in `seen.calls`.
faults::AtCall at_call_of(const SeenSite& seen, std::size_t call, const Targets& targets);
faults::Fault fault_of(const Action& action, const SeenSite& seen, std::size_t call,
                       const Targets& targets);

}  // namespace aim
