// How the process of a run ended.
#pragma once

#include <csignal>
#include <cstdint>
#include <optional>
#include <string>

#include "properties/engine/runs/task.h"

namespace fuzz {

enum class How {
  answered,   // it sent a result
  exited,     // it ended without a result
  signalled,  // a signal ended it, but not one of the pool
  hung,       // it took too long, and the pool killed it
};

struct Ending {
  Task task;
  How how = How::answered;
  int number = 0;                // the exit code or signal
  std::optional<Result> result;  // if it answered
  std::string diagnostics;       // what the process printed, shortened in the middle
  std::int64_t wall_us = 0;

  bool was_killed() const { return how == How::signalled && number == SIGKILL; }  // from outside
};

}  // namespace fuzz
