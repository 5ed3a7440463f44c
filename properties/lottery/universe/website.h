// The website of a universe with players. Browsers and the provider's events go through it; the
// other simulated users talk to the API behind it.
#pragma once

#include <cstdint>

#include "properties/lottery/universe/scenario.h"
#include "system/lottery/deployment/start.h"

namespace properties {

// A setting of edges and app servers. So many calls from the website or the registry to the API end
// as they do when all retries have failed, done or not. After each, the next call for the same
// request fails in one case of two. Faults of the network seldom do that, because the retries hide
// them.
inline constexpr std::string_view kApiFails = "website.api_fails_ppm";

// `price`: at which the draws open.
void put_website_in_front(lottery::Deployment& deployment, const Scenario& scenario,
                          std::int64_t price);

}  // namespace properties
