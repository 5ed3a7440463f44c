// Whether this is a build with AddressSanitizer, which has its own allocator and reports crashes
// itself.
#pragma once

#include "simnet/pool.h"

namespace support {

inline constexpr bool kSanitized = !simnet::pool::kPooled;

}  // namespace support
