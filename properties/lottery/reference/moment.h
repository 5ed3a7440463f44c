// The place of a command in the log, as far as the rules may use it.
#pragma once

#include <cstdint>

namespace properties {

struct Moment {
  std::int64_t now_us = 0;  // log time of the entry
  std::int64_t token = 0;   // grows from command to command
};

}  // namespace properties
