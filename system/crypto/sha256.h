// SHA-256 (FIPS 180-4) of strings, computed by libcrypto.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace crypto {

using Digest = std::array<std::uint8_t, 32>;

Digest sha256(std::string_view bytes);

std::string hex_of_bytes(std::string_view bytes);  // two lower-case digits for each byte
std::string bytes_of_hex(std::string_view hex);    // the reverse

std::string_view bytes_of(const Digest& digest);  // valid as long as the digest
std::string hex_of(const Digest& digest);         // 64 lower-case digits

}  // namespace crypto
