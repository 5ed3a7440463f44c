// The website of a universe with players. Browsers and the provider's events go through it; the
// other simulated users talk to the API behind it.
#pragma once

#include <cstdint>

#include "properties/universe/scenario.h"
#include "system/lottery/deployment/start.h"

namespace properties {

// `price`: at which the draws open.
void put_website_in_front(lottery::Deployment& deployment, const Scenario& scenario,
                          std::int64_t price);

}  // namespace properties
