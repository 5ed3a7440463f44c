// The codes that authenticator apps show: TOTP (RFC 6238) with SHA-1, six digits and steps of 30
// seconds, which is what all of them know.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace lottery {

inline constexpr std::int64_t kCodeStep_s = 30;

// `secret`: its bytes. `step`: Unix time divided by kCodeStep_s.
std::string one_time_code(std::string_view secret, std::int64_t step);

// As people give a secret to their app (RFC 4648, without padding).
std::string base32_of(std::string_view bytes);

}  // namespace lottery
