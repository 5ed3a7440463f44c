// Watermarks as clients carry them: an index of the log with a signature, "74.1f0c...". The app
// servers share the secret, so each accepts the watermarks of the others, and nobody else can make
// one. Otherwise a client could name an index that the log will not reach for a long time, and keep
// a replica's read waiting until its timeout.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "system/crypto/signer.h"

namespace lottery {

class WatermarkSigner {
 public:
  // Errors: std::runtime_error when libcrypto has no HMAC-SHA-256.
  explicit WatermarkSigner(const std::string& secret) : signer_(secret) {}

  std::string sign(std::int64_t index) const;
  // Null when the signature is wrong.
  std::optional<std::int64_t> verify(std::string_view watermark) const;

 private:
  const crypto::Signer signer_;
};

// The index that a watermark names, without a check of the signature; 0 when it names none.
std::int64_t index_of_watermark(std::string_view watermark);

}  // namespace lottery
