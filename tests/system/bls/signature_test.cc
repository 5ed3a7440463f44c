#include "system/bls/signature.h"
#include "tests/support/directories.h"

#include <gtest/gtest.h>

#include <boost/algorithm/hex.hpp>
#include <fstream>

namespace bls {
namespace {

using boost::algorithm::unhex;

struct Signed {
  bool is_valid = false;
  std::string key;
  std::string message;
  std::string signature;
};

std::vector<Signed> made_by_noble() {
  std::vector<Signed> all;
  std::ifstream lines(support::source_directory() + "/tests/system/bls/noble_vectors.txt");
  for (std::string verdict, key, message, signature;
       lines >> verdict >> key >> message >> signature;) {
    all.push_back({verdict == "valid", unhex(key), unhex(message), unhex(signature)});
  }
  return all;
}

// RFC 9380, appendix J.9.1.
TEST(HashToCurve, GivesThePointsOfTheRfc) {
  const std::array<std::array<std::string, 3>, 3> vectors{{
      {"",
       "052926add2207b76ca4fa57a8734416c8dc95e24501772c8"
       "14278700eed6d1e4e8cf62d9c09db0fac349612b759e79a1",
       "08ba738453bfed09cb546dbb0783dbb3a5f1f566ed67bb6b"
       "e0e8c67e2e81a4cc68ee29813bb7994998f3eae0c9c6a265"},
      {"abc",
       "03567bc5ef9c690c2ab2ecdf6a96ef1c139cc0b2f284dca0"
       "a9a7943388a49a3aee664ba5379a7655d3c68900be2f6903",
       "0b9c15f3fe6e5cf4211f346271d7b01c8f3b28be689c8429"
       "c85b67af215533311f0b8dfaaa154fa6b88176c229f2885d"},
      {"abcdef0123456789",
       "11e0b079dea29a68f0383ee94fed1b940995272407e3bb91"
       "6bbf268c263ddd57a6a27200a784cbc248e84f357ce82d98",
       "03a87ae2caf14e8ee52e51fa2ed8eefe80f02457004ba4d4"
       "86d6aa1f517c0889501dc7413753f9599b099ebcbbd2d709"},
  }};
  for (const auto& [message, x, y] : vectors) {
    const G1 point = hash_to_g1(message, "QUUX-V01-CS02-with-BLS12381G1_XMD:SHA-256_SSWU_RO_");
    EXPECT_EQ(point.x.bytes(), unhex(x)) << message;
    EXPECT_EQ(point.y.bytes(), unhex(y)) << message;
  }
}

TEST(BlsSignature, IsJudgedAsNobleJudgesIt) {
  const std::vector<Signed> all = made_by_noble();
  ASSERT_EQ(std::ranges::count(all, true, &Signed::is_valid), 12);
  ASSERT_EQ(all.size(), 24U);
  for (const Signed& each : all) {
    EXPECT_EQ(verify(decompress_g2(each.key).value(), each.message, each.signature), each.is_valid)
        << "line " << &each - all.data() + 1;
  }
}

TEST(BlsSignature, BelongsToOneKeyAndOneMessage) {
  const std::vector<Signed> all = made_by_noble();
  const Signed& one = all.at(0);
  EXPECT_FALSE(verify(decompress_g2(all.at(2).key).value(), one.message, one.signature));
  EXPECT_FALSE(verify(decompress_g2(one.key).value(), one.message + "x", one.signature));
}

// A second form of a signature would give a draw other numbers.
TEST(BlsSignature, HasOneFormOnly) {
  const std::string prime =
      unhex(std::string("1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf"
                        "6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab"));
  int beyond_the_prime = 0;
  for (const Signed& each : made_by_noble()) {
    if (!each.is_valid) {
      continue;
    }
    std::string other = each.signature;
    for (const int flag : {0x80, 0x40}) {
      other.front() = static_cast<char>(each.signature.front() ^ flag);
      EXPECT_FALSE(decompress_g1(other));
    }
    unsigned carry = 0;
    for (std::size_t i = other.size(); i-- > 0; carry >>= 8U) {
      carry += static_cast<unsigned char>(each.signature[i]) + static_cast<unsigned char>(prime[i]);
      other[i] = static_cast<char>(carry);
    }
    if (((other.front() ^ each.signature.front()) & 0xe0) == 0) {
      ++beyond_the_prime;
      EXPECT_FALSE(decompress_g1(other));
    }
  }
  EXPECT_GT(beyond_the_prime, 0);
}

TEST(BlsSignature, IsNeitherZerosNorTheIdentity) {
  std::string bytes(Fp::kBytes, 0);
  for (const int flags : {0x00, 0x80, 0xc0}) {
    bytes.front() = static_cast<char>(flags);
    EXPECT_FALSE(decompress_g1(bytes));
    EXPECT_FALSE(decompress_g2(bytes + std::string(Fp::kBytes, 0)));
  }
  EXPECT_FALSE(decompress_g1(""));
  EXPECT_FALSE(decompress_g2(""));
}

}  // namespace
}  // namespace bls
