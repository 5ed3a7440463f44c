// The app on a simulated person's phone that shows the codes of a second factor.
#pragma once

#include <cstdint>
#include <string>

#include "system/lottery/simulated/player/browser.h"

namespace lottery {

// The key that the page /security offers, in base 32; empty: it offers none.
std::string offered_key(const Browser& browser);

std::int64_t code_step_now(const env::Env& env);

// Empty if a step nearby has the same code by chance, because that would rightly work twice.
std::string authenticator_code(const std::string& key, std::int64_t step);

}  // namespace lottery
