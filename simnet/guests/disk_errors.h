// What a guest is told when a call of its disk fails.
#pragma once

#include "simnet/disk_types.h"

namespace guests {

// 0, or a negative errno.
int error_of(simnet::DiskStatus status);

}  // namespace guests
