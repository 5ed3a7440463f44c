// Maintenance of the ledger while it serves. One replica at a time is taken out of the group, is
// away for a few seconds, comes back as a learner and votes again once it has caught up. A learner
// votes in the place of a voter that is away, if there is one in the right region (stand_in.h).
//
// A crash in the middle does no harm, nor does a request that arrives late: each round begins by
// completing the group.
#pragma once

#include <cstdint>
#include <string_view>

#include "system/env/task_group.h"
#include "system/lottery/ledger/ledger_client.h"

namespace lottery {

class Maintenance {
 public:
  Maintenance(env::Env& env, const LedgerMembers& members);

  void start();
  // Begins nothing new. The replica that is away comes back.
  void stop();
  env::awaitable<void> drain(env::Instant deadline);

 private:
  env::awaitable<void> work();
  // Repeats the change until the ledger answers that the member is in that state. Returns all
  // members.
  env::awaitable<MembersView> insist(std::string_view action, std::uint64_t member);
  env::awaitable<void> complete_the_group();
  env::awaitable<void> bring_back(LedgerMember member);
  env::awaitable<void> make_learner(std::uint64_t member);

  env::Env& env_;
  const LedgerMembers members_;
  LedgerClient ledger_;
  bool stopping_ = false;
  env::Condition stopped_;
  env::TaskGroup work_;
};

}  // namespace lottery
