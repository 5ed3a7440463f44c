// The bank knows how long the log once was, because the id of a purchase or payout names its entry:
// p12.0 or w12.0. Ledgers that went on from older copies would use such ids again, and the bank
// would take them for paid.
#pragma once

#include <cstdint>
#include <optional>

#include "system/traffic/callers.h"

namespace lottery {

class BankWitness {
 public:
  // `settled`: the ledger knows the rows of the settlement file up to this one.
  BankWitness(env::Env& env, const env::Endpoint& bank, std::int64_t settled);

  // The last entry for which the bank has moved money since then, or 0. Null: it does not answer.
  env::awaitable<std::optional<std::uint64_t>> last_entry();

 private:
  env::Env& env_;
  traffic::HttpCaller bank_;
  std::int64_t last_row_;  // that was read
  std::uint64_t last_entry_ = 0;
};

}  // namespace lottery
