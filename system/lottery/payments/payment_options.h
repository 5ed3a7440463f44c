// How a lottery reaches its payment provider.
#pragma once

#include <optional>
#include <string>

#include "system/env/env.h"
#include "system/lottery/protocol/payment_messages.h"

namespace lottery {

// live_key.h
struct KeyTerms {
  bool is_live = false;
  bool keeps_play_money = false;  // the operator wants to pay that out for real
  bool has_live_mark = false;     // which releases up to 0.5.0 have left in the data directory
};

struct PaymentOptions {
  env::Endpoint provider;
  std::string api_key;
  std::string event_secret;  // empty: all events are refused
  std::string lottery;       // tells its payments from others of the same account
  std::string website;       // where customers return to, such as https://lottery.example
  std::string currency = "eur";
  UseProvider terms{900'000'000, 86'400'000'000};
  env::Duration list_every = std::chrono::minutes(1);  // how often each worker asks what has moved
  env::Duration idle_list_every = list_every;  // ... at least, after a long time without payments
  std::optional<KeyTerms> key = {};            // null: it is not checked, as in a simulation
};

}  // namespace lottery
