// Correct services never send most of what the ledger's rules must refuse. If a simulated one did,
// the rules would accept some of it, such as a false report of a charge, and the lottery would be
// blamed. So after a run its log is applied once more, to an empty ledger in memory and to a new
// reference, with garbled commands right before and after the real ones and at its end. S60 judges
// the result.
#pragma once

#include "properties/lottery/evidence/property.h"
#include "simnet/random.h"

namespace properties {

// `log`: all committed entries by index. It stops at the first difference.
GarbledReplay replay_garbled(const std::map<std::int64_t, std::string>& log, simnet::StreamKey key);
// The same, and then several passes with the commands of stray_facts.h.
GarbledReplay replay_with_stray_facts(const std::map<std::int64_t, std::string>& log,
                                      simnet::StreamKey key);

}  // namespace properties
