// People who buy tickets and withdraw whatever they have, and what they know of their own money.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "system/lottery/simulated/player/browser.h"
#include "tests/e2e/release/mishaps/credits.h"
#include "traces/trial/run.h"

namespace mishaps {

inline constexpr std::int64_t kPlayers = 4;

// A payout leaves this remainder of kPlayers, so the bank's journal shows whose it was.
inline std::int64_t payee_of(std::int64_t amount) { return amount % kPlayers; }
inline std::string player_name(std::int64_t player) { return "player-" + std::to_string(player); }

struct Purse {
  // All that the player has ever seen on the balance. A restore takes nothing from it.
  Credits ever_received;
  // As the lottery showed them last: the credits, the ids of paid purchases, and the balance.
  Credits credits;
  std::set<std::string> tickets;
  std::int64_t balance = 0;
  std::int64_t leaving = 0;  // payouts under way, which the balance no longer has
  simnet::Time read_at;
  simnet::Time bought_at;
};

class Players {
 public:
  Players(trial::Run& run, bool has_provider);

  std::vector<Purse>& purses() { return purses_; }
  // From now on they only read their accounts, and each Purse shows one moment of its account.
  void stop_ordering() { orders_ = false; }

 private:
  env::awaitable<void> play(env::Env* env, std::int64_t player);
  env::awaitable<bool> read_account(lottery::Browser* browser, Purse* purse);
  env::awaitable<void> buy(env::Env* env, lottery::Browser* browser, Purse* purse);

  trial::Run& run_;
  const bool has_provider_;
  std::vector<Purse> purses_{kPlayers};
  bool orders_ = true;
};

}  // namespace mishaps
