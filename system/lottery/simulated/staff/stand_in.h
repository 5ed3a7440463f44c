// Who votes in the place of a replica of the ledger that is taken out of service.
#pragma once

#include <optional>

#include "system/lottery/protocol/ledger_members.h"

namespace lottery {

// The learner that should vote while `leaving` is away, so that the voters keep a majority when any
// one region is lost: before `leaving` goes, with both, and after it. Null when there is none, as
// with three voters; then the group has to do without one for a while.
std::optional<LedgerMember> stand_in_for(const LedgerMembers& members, const LedgerMember& leaving);

}  // namespace lottery
