// Finds the winning tickets of a published draw and has the prizes paid: the jobs `wins` and
// `prizes` (protocol/prize_messages.h). How many tickets or prizes one job covers follows the load:
// fewer when the ledger takes long to answer, so that purchases do not wait behind them.
#pragma once

#include <cstdint>
#include <string>

#include "system/env/env.h"
#include "system/lottery/ledger/ledger_client.h"

namespace lottery {

// The size of a batch, by how long the last one took.
class Pace {
 public:
  std::int64_t batch() const;
  void took(env::Duration time);

 private:
  std::int64_t batch_ = 200;
};

class Winners {
 public:
  // Ownership: `ledger` outlives this.
  Winners(env::Env& env, LedgerClient& ledger) : env_(env), ledger_(ledger) {}

  static bool does(const JobView& job) { return job.kind == kWinsJob || job.kind == kPrizesJob; }

  // Does the job, or gives it up with a reason. `index`: of the log, when it was leased.
  env::awaitable<void> work_on(JobView job, std::int64_t index);

 private:
  env::awaitable<Command> check_tickets(JobView job, std::int64_t index);

  env::Env& env_;
  LedgerClient& ledger_;
  Pace pace_;
};

}  // namespace lottery
