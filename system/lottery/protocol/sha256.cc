#include "system/lottery/protocol/sha256.h"

#include <algorithm>

namespace lottery {

bool is_digest(std::string_view hex) {
  return hex.size() == 2 * Digest().size() &&
         hex.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

Digest digest_of_hex(std::string_view hex) {
  Digest digest{};
  std::ranges::copy(bytes_of_hex(hex.substr(0, 2 * digest.size())), digest.begin());
  return digest;
}

bool is_signature(std::string_view hex) {
  return hex.size() == 96 && is_digest(hex.substr(0, 64)) && is_digest(hex.substr(32));
}

Digest digest_of_signature(std::string_view hex) { return sha256(bytes_of_hex(hex)); }

}  // namespace lottery
