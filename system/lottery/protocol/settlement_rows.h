#pragma once

#include <cstdint>

#include "system/probe/threshold.h"

namespace lottery {

// A settlement file with so many rows is full, and more may follow.
inline const probe::Threshold<std::int64_t> kRowsPerFile{"bank.settlement_rows", 50, {2, 6}};

}  // namespace lottery
