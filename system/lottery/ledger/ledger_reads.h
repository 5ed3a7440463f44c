// The reads that the ledger's state answers alone, without the replica around it.
#pragma once

#include "system/lottery/protocol/ledger_call.h"
#include "system/lottery/rules/ledger_state.h"

namespace lottery {

// `now_us`: the log time that the next entry would have; only `due`, `provider` and `matters` use
// it. Errors: store::Error.
Reply read_state(LedgerState& state, const LedgerQuery& query, std::int64_t now_us);

}  // namespace lottery
