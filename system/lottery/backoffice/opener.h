// Opens the draws of a calendar in time. A draw that exists already stays as it is, so the opener
// remembers nothing, and several of them do no harm. Draws that have closed too early, as they do
// while a clock is ahead, are made up for by the next ones. While the clocks are behind, it closes
// each draw in time by the public beacon.
#pragma once

#include <memory>
#include <string>

#include "system/env/task_group.h"
#include "system/lottery/protocol/calendar.h"
#include "system/lottery/ledger/ledger_client.h"
#include "system/traffic/callers.h"

namespace lottery {

struct OpenerOptions {
  LedgerMembers ledger;
  env::Endpoint beacon;
  std::string seed_secret;  // of the operator
  Calendar calendar;
};

class Opener {
 public:
  // The returned object is the process's root.
  static std::shared_ptr<Opener> start(env::Env& env, OpenerOptions options);

  Opener(env::Env& env, OpenerOptions options);

  env::awaitable<void> drain(env::Instant deadline);

 private:
  env::awaitable<void> run();
  env::awaitable<bool> is_over_by_the_beacon(std::int64_t number);
  env::awaitable<bool> has_own_beacon(std::int64_t number);
  // All four return false to be tried again soon.
  env::awaitable<bool> keep_on_sale(std::int64_t first);
  env::awaitable<bool> open(std::int64_t number);
  env::awaitable<bool> learn_of_key();
  env::awaitable<bool> learn_known_value(BeaconRound* beacon);

  env::Env& env_;
  bool has_live_key_ = false;  // live_key.h
  const OpenerOptions options_;
  LedgerClient ledger_;
  traffic::HttpCaller beacon_;
  std::int64_t rounds_back_ = 1;  // to one that the beacon has published: its clock may be behind
  env::TaskGroup work_;
};

}  // namespace lottery
