// How a payment provider signs its events, in the header Stripe-Signature: "t=<Unix seconds>,v1=
// <HMAC-SHA-256 of the time, a dot and the body>". There may be several v1, while a secret changes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "system/crypto/signer.h"

namespace bank {

inline constexpr std::string_view kSignatureHeader = "stripe-signature";

class EventSignature {
 public:
  explicit EventSignature(const std::string& secret) : signer_(secret, 32) {}

  std::string header_for(std::string_view body, std::int64_t now_s) const;
  // False also if the time differs from `now_s` by more than five minutes, so that nobody can send
  // an old event again.
  bool verify(std::string_view header, std::string_view body, std::int64_t now_s) const;

 private:
  crypto::Signer signer_;
};

}  // namespace bank
