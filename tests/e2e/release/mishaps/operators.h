// What operators and staff do to the cluster, one step after the other and with the commands that
// the docs name.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "tests/e2e/release/mishaps/cluster.h"
#include "tests/e2e/release/mishaps/credits.h"
#include "tests/e2e/release/mishaps/players.h"
#include "traces/trial/trial.h"

namespace mishaps {

inline constexpr const char* kLedgersRefuse = "empty ledgers refuse to begin";
inline constexpr const char* kBankRefuses = "an empty bank refuses to work";
inline constexpr const char* kRestored = "a restore is confirmed";
inline constexpr const char* kBackupRefused = "a backup of a time that was given up is refused";
inline constexpr const char* kPayoutLost = "a restore has lost a payout";
inline constexpr const char* kChargeLost = "a restore has lost a charge";

class Operators {
 public:
  Operators(trial::Run& run, Cluster& cluster, Players& players);

  // `step.what`: backup, unmount or restore. It begins when those before it are done.
  void add(const trial::Step& step) { waiting_.push_back(step); }
  bool are_done() const { return waiting_.empty(); }
  void stop_staff() { staff_work_ = false; }
  const StaffCredits& staff_credits() const { return credits_; }

 private:
  struct Backup {
    std::string folder;
    StaffCredits credits;
  };

  env::awaitable<void> operate(env::Env* env);
  env::awaitable<void> back_up(env::Env* env);
  env::awaitable<void> unmount(env::Env* env, trial::Step step);
  env::awaitable<void> restore(env::Env* env, trial::Step step);
  env::awaitable<void> confirm(env::Env* env);
  // Adds to balances and refunds purchases, so that there is something to pay out.
  env::awaitable<void> be_generous(env::Env* env);
  // Runs the command `words`. Its success confirms the credit only if `always_credits`.
  env::awaitable<void> give(env::Env* env, Names words, StaffCredits::Credit credit,
                            bool always_credits);
  void go_back_to(StaffCredits credits);
  env::awaitable<release::Ended> run_on(env::Env* env, simnet::Host* host, guests::Program program);

  trial::Run& run_;
  Cluster& cluster_;
  Players& players_;
  simnet::Host* terminal_;
  simnet::Host* staff_terminal_;
  std::deque<trial::Step> waiting_;
  std::vector<Backup> backups_;
  StaffCredits credits_;
  std::optional<StaffCredits::Credit> being_given_;
  bool is_given_across_a_restore_ = false;
  int folders_ = 0;
  bool staff_work_ = true;
};

}  // namespace mishaps
