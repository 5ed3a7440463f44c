// Verification of BLS signatures in G1 under public keys in G2: the basic scheme of
// draft-irtf-cfrg-bls-signature, with the suite BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_.
//
// `tests/system/bls` compares it with the vectors of RFC 9380 and with signatures that
// `@noble/curves` has made. Nobody has audited it.
//
// Decisions:
// - The code is ours, although conda-forge has `libblst`. Debian packages neither a BLS12-381
//   library nor a client for conda-forge. With that library, `--beacon quicknet` and the .deb would
//   not work on a plain Debian.
// - Affine points and plain exponentiation. A draw needs two verifications, so short code matters
//   more than speed.
#pragma once

#include <string_view>

#include "system/bls/curve.h"

namespace bls {

// `key`: as decompress_g2() returns it. `signature`: any bytes.
bool verify(const G2& key, std::string_view message, std::string_view signature);

}  // namespace bls
