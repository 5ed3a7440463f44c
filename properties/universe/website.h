// The website in a universe that has players. Their requests get the pages that `drawproof serve`
// renders; all other simulated users talk to the API behind it.
#pragma once

#include <cstdint>
#include <memory>

#include "properties/universe/scenario.h"
#include "system/lottery/web/front.h"

namespace properties {

// `price`: of a ticket, when the draws open. Ownership: `env` outlives the result.
std::shared_ptr<lottery::Front> website_of(env::Env& env, const Scenario& scenario,
                                           std::int64_t price);

}  // namespace properties
