// A buyer on the pages of the simulated payment provider.
#pragma once

#include <string>

#include "system/env/env.h"

namespace lottery {

// Enters a card at `url`, and answers the buyer's own bank if that asks. Tries once.
env::awaitable<void> pay_on_provider_page(env::Env* env, std::string url, bool is_declined);

}  // namespace lottery
