// A branch is the run of a seed up to some point, continued with other choices and faults. A list
// of such points and the seed determine an ordinary recipe, so a branch replays without the search.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "faults/swarm.h"
#include "simnet/tape.h"

namespace fuzz {

struct Point {
  std::int64_t at_ms = 0;
  std::uint64_t future = 0;  // seeds all that is drawn from here on; not 0
  bool redraws = true;       // the later faults are drawn anew
  bool strikes = false;      // a crash, power cut, partition or other fault follows at once
  std::uint32_t host = 0;    // simnet::host_label() of the host that it should strike; 0: any
  bool operator==(const Point&) const = default;
};

// In the order of time, no two at the same time. Empty: the seed's own run.
using Branch = std::vector<Point>;

// Every fault is one that the swarm could have drawn, so a correct system survives the plan.
faults::Plan branch_plan(const faults::Swarm& swarm, const Branch& branch);
std::vector<simnet::Tape::Entry> branch_tape(const Branch& branch);
// From 1 to 128 ms after the point. Short delays are as likely as long ones.
std::int64_t strike_time_ms(const Point& point);

std::string branch_text(const Branch& branch);
// Null: branch_text() did not write this text.
std::optional<Branch> branch_from_text(const std::string& text);

}  // namespace fuzz
