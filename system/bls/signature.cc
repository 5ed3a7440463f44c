// The ate pairing, as far as is needed to decide whether a product of two pairings is 1.
#include "system/bls/signature.h"

#include <array>

namespace bls {
namespace {

constexpr std::string_view kSignatureDomain = "BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_";
// The curve's parameter without its sign, which would only invert each pairing.
constexpr std::string_view kLoopCount = "d201000000010000";
constexpr std::string_view kFinalExponent =  // (p^6 + 1) / r
    "28b3148775037b6f235c55ca7566dbf85ae664cf5bb36579aea83c48c1dae0ec9031179bdeccad7375a3763b"
    "df7ccf56fb1573beaa8c548ce0809bc5f61afb46e197bd2fa4899f0c50126c802eec85a2e707f08418554744"
    "497f8b2f2922967878febcb95d1f1304275ef499dffb12d6a874d21b73da2b822f514a9c4f6fee6a95db11e6"
    "3f565e886c94c4f82384c3b5e2f557c0b15f27d7bd90935021c3f007c01e7ebe3afc816101ddd076117d1d61"
    "5d49e2764d7bc3b5ef4b188a20b038ee1cd4778e0de7338259c22a12bd40224741b36fec77602d7271563890"
    "f1333a09c4497903f76e9cf0f70a61c791e209a5256de0381a168739e1cdc0705d6a";

// A polynomial in w over Fp2, where w^6 = 1 + i.
struct Fp12 {
  static constexpr std::size_t kTerms = 6;
  std::array<Fp2, kTerms> terms;

  Fp12 operator*(const Fp12& other) const {
    std::array<Fp2, 2 * kTerms> sums{};
    for (std::size_t i = 0; i < kTerms; ++i) {
      for (std::size_t j = 0; j < kTerms; ++j) {
        sums[i + j] = sums[i + j] + terms[i] * other.terms[j];
      }
    }
    Fp12 product;
    for (std::size_t i = 0; i < kTerms; ++i) {
      const Fp2& high = sums[i + kTerms];
      product.terms[i] = sums[i] + Fp2{high.real - high.imaginary, high.real + high.imaginary};
    }
    return product;
  }
};

G2 generator_of_g2() {
  return {{Fp::of_hex("24aa2b2f08f0a91260805272dc51051c6e47ad4fa403b02b"
                      "4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8"),
           Fp::of_hex("13e02b6052719f607dacd3a088274f65596bd0d09920b61a"
                      "b5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7e")},
          {Fp::of_hex("ce5d527727d6e118cc9cdc6da2e351aadfd9baa8cbdd3a76"
                      "d429a695160d12c923ac9cc3baca289e193548608b82801"),
           Fp::of_hex("606c4a02ea734cc32acd2b02bc28b99cb3e287e85a763af2"
                      "67492ab572e99ab3f370d275cec1da1aaa9075ff05f79be")}};
}

// A point (x, y) of the twist stands for (x / w^2, y / w^3). Each line is multiplied by w^3, which
// the final exponentiation removes.
Fp12 miller_loop(const G1& at, const G2& base) {
  Fp12 value{{Fp2{Fp(1), Fp()}}};
  G2 multiple = base;
  const auto add = [&](const G2& other) {
    const Fp2 slope = multiple.slope_to(other);
    value =
        value * Fp12{{slope * multiple.x - multiple.y, {}, slope * Fp2{-at.x, Fp()}, {at.y, Fp()}}};
    multiple = multiple.sum_by(slope, other);
  };
  for_later_bits(kLoopCount, [&](bool is_set) {
    value = value * value;
    add(multiple);
    if (is_set) {
      add(base);
    }
  });
  return value;
}

}  // namespace

// The final exponent is (p^6 - 1) * kFinalExponent. A power by p^6 - 1 is 1 if and only if its base
// lies in Fp6, and so has no odd terms.
bool verify(const G2& key, std::string_view message, std::string_view signature) {
  const std::optional<G1> claimed = decompress_g1(signature);
  const G1 hashed = hash_to_g1(message, kSignatureDomain);
  if (!claimed || hashed.is_identity) {
    return false;
  }
  const Fp12 product =
      power(miller_loop(-*claimed, generator_of_g2()) * miller_loop(hashed, key), kFinalExponent);
  return product.terms[1] == Fp2() && product.terms[3] == Fp2() && product.terms[5] == Fp2();
}

}  // namespace bls
