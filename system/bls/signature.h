// Verification of BLS signatures in G1 under public keys in G2: the basic scheme of
// draft-irtf-cfrg-bls-signature, with the suite BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_.
#pragma once

#include <string_view>

#include "system/bls/curve.h"

namespace bls {

// `key`: as decompress_g2() returns it. `signature`: any bytes.
bool verify(const G2& key, std::string_view message, std::string_view signature);

}  // namespace bls
