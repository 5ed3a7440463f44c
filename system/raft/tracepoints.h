// What a core shows to monitors: each call that can change it, then each Message that it queues,
// then its return.
#pragma once

#include "system/probe/tracepoint.h"
#include "system/raft/core.h"

namespace raft {

struct Started {
  const Core& core;
  const Options& options;
  Index distrusted_up_to = 0;  // as restored
};

enum class Verb : std::uint8_t {
  tick,
  step,
  propose,
  change,
  read_index,
  transfer_leadership,
  campaign,
  report_snapshot,
  regain_vote,
  compact,
  ready,
  advance
};

struct Call {
  Verb verb = Verb::tick;
  std::uint64_t number = 0;          // its first argument: a node, term, index or id
  const Message* message = nullptr;  // step
  bool has_arrived = false;          // report_snapshot
  Core::LogEnd end = {};             // regain_vote
};

struct Called {
  const Core& core;
  const Call& call;
};

struct Returned {
  const Core& core;
  const Ready* ready = nullptr;
};

}  // namespace raft
