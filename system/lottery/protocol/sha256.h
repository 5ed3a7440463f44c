// SHA-256 digests and signatures of the beacon, as messages carry them: in hexadecimal digits.
#pragma once

#include <string_view>

#include "system/crypto/sha256.h"

namespace lottery {

using crypto::bytes_of;
using crypto::bytes_of_hex;
using crypto::Digest;
using crypto::hex_of;
using crypto::hex_of_bytes;
using crypto::sha256;

bool is_digest(std::string_view hex);        // whether hex_of() could have returned it
Digest digest_of_hex(std::string_view hex);  // REQUIRES: is_digest(hex)

// Whether it has the form of a public beacon's signature: 96 lower-case digits.
bool is_signature(std::string_view hex);
// The SHA-256 of its bytes, which drand calls randomness. REQUIRES: is_signature(hex).
Digest digest_of_signature(std::string_view hex);

}  // namespace lottery
