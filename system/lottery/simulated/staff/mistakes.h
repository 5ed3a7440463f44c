// What staff do by mistake: a step at the wrong time, an id that does not exist, a lock that
// belongs to somebody else, a job that was done long ago. The ledger refuses nearly all of it. What
// it accepts must do no harm to money, tickets and books.
#pragma once

#include "system/env/async.h"
#include "system/lottery/ledger/ledger_client.h"

namespace lottery {

// Returns a random mistake about the draw or what else the ledger holds. `env` and `ledger` outlive
// the call.
env::awaitable<Command> make_mistake(env::Env* env, LedgerClient* ledger, DrawView draw);

// Returns a random mistake about a draw whose sale is over.
Command late_mistake(env::Env& env, const DrawView& draw);

}  // namespace lottery
