// How the one or two runs of a task have ended.
#pragma once

#include <optional>
#include <vector>

#include "properties/engine/runs/ending.h"
#include "properties/engine/runs/finding.h"

namespace fuzz {

struct Done {
  Ending first;
  std::optional<Ending> second;  // of a run that was made twice (Task::compared)

  // False: everything was ended before the second run was.
  bool complete() const { return !first.task.compared || !first.result || second; }
};

// What went wrong in the first run, then in the second, or that they differ.
std::vector<Failure> failures_of(const Done& done);

}  // namespace fuzz
