// Describes what went wrong in a run, and finds its cause, which is what failures of the same bug
// have in common. One bug should give one cause, however many seeds meet it.
//
// A finding is a set of failures with the same cause (rows.h says which run represents it). The
// property of a cause is the one that was violated first. Its place is the host that aborted,
// without its number; the program counter of a crash; or the summary of a sanitizer.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "properties/engine/runs/ending.h"

namespace fuzz {

// The kinds of failure. They are finer than the exit codes of the program.
enum class Kind {
  safety_violated,
  liveness_violated,
  aborted,          // a process of the system under test aborted inside the simulation
  crashed,          // the process that ran the simulation ended without a result
  hung,             // the process that ran the simulation did not end in time
  non_determinism,  // two runs of one seed differ
  unsupported,      // a guest needs what is not simulated
};

inline constexpr Kind kKinds[] = {
    Kind::safety_violated, Kind::liveness_violated, Kind::aborted, Kind::crashed, Kind::hung,
    Kind::non_determinism, Kind::unsupported};

std::string_view to_string(Kind kind);
std::optional<Kind> kind_from(std::string_view word);
// Null: such a run is no failure.
std::optional<Kind> kind_of(traces::Outcome outcome);

struct Cause {
  Kind kind = Kind::safety_violated;
  std::string property;  // the violated property, such as "S3"; empty: none
  std::string place;     // the role of the host that aborted, or where a crash was; may be empty
  std::string shape;     // the message without the parts that differ from seed to seed
  auto operator<=>(const Cause&) const = default;
};

struct Failure {
  Cause cause;
  std::string message;
  std::string diagnostics;  // what the process of the run printed
  // The ids of all violated properties, separated by spaces. A JSON list where that would be
  // ambiguous, because the ids of a trial are sentences.
  std::string violated;
};

// The ids in Failure::violated. `first`: the property of its cause.
std::vector<std::string> violated_ids(const std::string& text, const std::string& first);

// Replaces the number of a host, because "server-2" is one of several hosts with the same role.
std::string role_of(std::string host);

// Removes from a message what differs from seed to seed. Each word with a digit (numbers,
// addresses, hosts, ids), each quoted text and each JSON value becomes '#', and several '#' in a
// row become one. The result is cut after about 80 bytes.
std::string shape_of(std::string_view text);

// Null: all properties held.
std::optional<Failure> failure_of(const Ending& ending);

// Compares two complete runs of one seed. Null: their digests are equal.
std::optional<Failure> difference(const Result& first, const Result& second);

// Whether the process of a run has hung or crashed. Its trace stores that as the beginning of the
// message, which is therefore a part of the format.
Kind kind_of_death(const traces::Verdict& verdict);

}  // namespace fuzz
