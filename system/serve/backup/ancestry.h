// A restore gives up all that came after its backup, and the bank goes on from there: it refunds
// the tickets of that time, and charges for new purchases with their ids. So a later backup no
// longer fits that bank. The file `ancestry` in the bank's folder tells which backups do.
#pragma once

#include <cstdint>
#include <string>

#include "system/serve/secrets.h"

namespace serve {

// The text of that file for a lottery that is restored from a backup with these secrets, which ends
// with `entry`. `bank`: the folder of the bank that has gone on; empty: there is none. Errors:
// StartError when the backup does not fit the bank.
std::string ancestry_after(const std::string& bank, const Secrets& secrets, std::int64_t entry);

inline constexpr const char* kAncestryFile = "ancestry";

}  // namespace serve
