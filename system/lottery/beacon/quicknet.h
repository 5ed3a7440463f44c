// The signatures of drand's quicknet (protocol/game.h).
#pragma once

#include <cstdint>
#include <string_view>

namespace lottery {

// Whether these hexadecimal digits are the chain's signature of the round. It takes some tens of
// milliseconds.
bool quicknet_has_signed(std::int64_t round, std::string_view signature);

}  // namespace lottery
