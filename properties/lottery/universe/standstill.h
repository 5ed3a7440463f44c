// What the coroutines of all hosts wait for at one moment, such as that of a violation.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "simnet/env/sim_env.h"
#include "simnet/time.h"

namespace properties {

struct PendingWait {
  std::string host;
  std::string where;  // file and line, from the folder `system` on
  std::string what;   // "an answer from bank"
  simnet::Time since;
  bool is_for_another_host = false;
};

std::vector<PendingWait> pending_waits(const std::vector<std::unique_ptr<sim_env::SimEnv>>& envs);

}  // namespace properties
