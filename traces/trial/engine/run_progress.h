// Shows what one long run is doing, on standard error.
#pragma once

#include <string>

#include "traces/terminal/progress.h"
#include "traces/trial/play.h"

namespace trial {

class RunProgress {
 public:
  // `title`: of the run, such as "seed 7".
  explicit RunProgress(std::string title) : title_(std::move(title)) {}

  // REQUIRES: this outlives the run.
  void watch(Play& how);
  void clear() { line_.clear(); }

 private:
  const std::string title_;
  terminal::ProgressLine line_{false};
};

}  // namespace trial
