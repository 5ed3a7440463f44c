// The smallest system that gets the searches: neither a trial nor the lottery. A client pays one
// bill at a till, and sends its request again until it has an answer.
#pragma once

#include <memory>

#include "properties/engine/runs/system.h"

namespace toy {

struct Options {
  bool forgets_payments = false;  // so a request that comes again is paid again
  // A file. If it exists, a run removes it and is killed, as by a kernel that is short of memory.
  const char* kill_switch = nullptr;
  double busy_s = 0;  // processor time that each run takes at least
};

std::shared_ptr<runs::System> system_with(const Options& options);

}  // namespace toy
