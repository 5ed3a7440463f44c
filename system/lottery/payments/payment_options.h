// How a lottery reaches its payment provider.
#pragma once

#include <string>

#include "system/env/env.h"
#include "system/lottery/protocol/payment_messages.h"

namespace lottery {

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
};

}  // namespace lottery
