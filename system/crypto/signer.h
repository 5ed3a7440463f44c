// Signatures for small texts that clients carry and must not make or change: HMAC-SHA-256, cut to
// 16 bytes (RFC 2104, section 5). The servers share the secret.
#pragma once

#include <memory>
#include <string>
#include <string_view>

struct evp_mac_ctx_st;

namespace crypto {

class Signer {
 public:
  // Errors: std::runtime_error when libcrypto has no HMAC-SHA-256.
  // `bytes`: of a signature, 16 to 32.
  explicit Signer(const std::string& secret, std::size_t bytes = 16);

  // In hexadecimal digits.
  std::string sign(std::string_view text) const;
  bool verify(std::string_view text, std::string_view signature) const;

 private:
  // The HMAC state with the secret. It is kept because looking up the algorithm costs ten times as
  // much as a signature.
  const std::shared_ptr<evp_mac_ctx_st> mac_;
  const std::size_t bytes_;
};

}  // namespace crypto
