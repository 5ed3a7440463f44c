#include "system/lottery/beacon/quicknet.h"

#include <boost/algorithm/hex.hpp>
#include <string>

#include "system/bls/signature.h"
#include "system/lottery/protocol/sha256.h"

namespace lottery {
namespace {

// As the League of Entropy publishes it for the chain kQuicknetHash.
constexpr const char* kQuicknetKey =
    "83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064"
    "51"
    "0d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece4"
    "5a";

}  // namespace

// The message is the SHA-256 of the round as eight bytes, the most significant first.
bool quicknet_has_signed(std::int64_t round, std::string_view signature) {
  static const bls::G2 key =
      bls::decompress_g2(boost::algorithm::unhex(std::string(kQuicknetKey))).value();
  std::string number;
  for (int shift = 56; shift >= 0; shift -= 8) {
    number += static_cast<char>(round >> shift);
  }
  return is_signature(signature) && bls::verify(key, bytes_of(sha256(number)),
                                                boost::algorithm::unhex(std::string(signature)));
}

}  // namespace lottery
