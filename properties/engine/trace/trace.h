// A trace is the recipe of one run (scenario, seed, plan, workload, overridden choices) together
// with its result. It is plain data without the events: running the recipe again produces them.
// docs/reference/file-formats.md documents every member of the file.
//
// Decisions:
// - The library uses `faults`, because a trace contains a plan, and one JSON reader that names file
//   and member in its errors is enough.
// - A new member may keep version 1 if its name was reserved, as `workload` was: older programs
//   refuse such a trace with a clear message.
// - Hashes are written as hexadecimal text, because readers that use doubles would change them as
//   numbers.
// - A run that was stopped early has no checkpoint of its last moment, because stopping causes
//   events that a whole run does not have.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "faults/input.h"
#include "faults/plan.h"
#include "simnet/digest.h"
#include "simnet/tape.h"

namespace traces {

using faults::Json;
using Checkpoint = simnet::Digest::Checkpoint;

inline constexpr std::string_view kFormat = "drawproof-trace";
inline constexpr std::int64_t kVersion = 1;
inline constexpr std::size_t kCheckpointsMax = 64;
inline constexpr std::size_t kTapeEntriesMax = 1'000'000;
inline constexpr std::size_t kAbortsMax = 1000;

// `unsupported`: a guest needs what is not simulated, so the run says nothing about it.
enum class Outcome { holds, safety_violated, liveness_violated, aborted, interrupted, unsupported };

inline constexpr Outcome kOutcomes[] = {Outcome::holds, Outcome::safety_violated,
                                        Outcome::liveness_violated, Outcome::aborted,
                                        Outcome::interrupted, Outcome::unsupported};

std::string_view to_string(Outcome outcome);

struct MadeBy {
  std::string version;
  std::string commit;
  bool operator==(const MadeBy&) const = default;
};

// For people, such as "0.1.0 (1f2e3d)".
std::string to_string(const MadeBy& made_by);

// A process of the system under test that aborted, or that stopped itself because of an error.
struct Abort {
  std::int64_t at_us = 0;
  std::string host;
  std::string what;
  bool operator==(const Abort&) const = default;
};

struct Verdict {
  Outcome outcome = Outcome::holds;
  std::string property;    // the first one that was violated, such as "S3"; empty: none
  std::string message;     // of that violation, or of the first abort; otherwise empty
  std::int64_t at_us = 0;  // virtual time of the violation, the abort or the end of the run
  bool whole = true;       // false: the run was stopped early, and its digest cannot be reproduced
  std::uint64_t digest = 0;
  std::vector<Abort> aborts;
  // What tells this failure from others of its property: the message without what varies from run
  // to run. Empty: the system gives none.
  std::string signature = {};
  bool operator==(const Verdict&) const = default;
};

// Whether two runs have the same failure: they violate the same property first, or abort with the
// same message. If both have a signature, that must be the same, and the message need not. It does
// not matter how often a complaint is repeated in it.
bool same_failure(const Verdict& a, const Verdict& b);

struct Trace {
  MadeBy made_by;
  std::string note;  // a remark for people; may be empty
  Json scenario;     // the whole object, so that a trace survives changes of shipped files
  std::uint64_t seed = 0;
  faults::Plan plan;
  Json workload;                          // the whole object; null: the one that the seed draws
  std::vector<simnet::Tape::Entry> tape;  // choices that do not come from the seed
  std::vector<Checkpoint> checkpoints;    // in order of events; at most kCheckpointsMax
  Verdict verdict;

  bool operator==(const Trace& other) const;
};

bool same(const Checkpoint& a, const Checkpoint& b);

// The checkpoints of a run with `end`, its last moment. If the run was not `whole` but stopped
// early, only the checkpoints before the stop count, because stopping causes events that a whole
// run does not have.
std::vector<Checkpoint> with_end(std::vector<Checkpoint> checkpoints, const Checkpoint& end,
                                 bool whole);

// 16 hexadecimal digits, in lower case.
std::string hex(std::uint64_t number);

std::int64_t microseconds(simnet::Time time);

}  // namespace traces
