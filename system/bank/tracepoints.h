// What the bank shows to monitors.
#pragma once

#include <string>

#include "system/probe/tracepoint.h"

namespace bank {

struct RowListedLate {  // so rows that come after it may be read first
  std::string movement;
};

}  // namespace bank
