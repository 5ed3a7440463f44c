#include "traces/trial/run_command.h"

#include "traces/commands/run/run.h"
#include "traces/trial/runner.h"

namespace trial {

// NOLINTNEXTLINE(performance-unnecessary-value-param): the signature is released
int run_seeds(Trial trial, const std::string& called_as, RunOptions options) {
  return commands::run_seeds(chosen_of(std::move(trial), called_as), options);
}

}  // namespace trial
