#include "system/bls/field.h"

namespace bls {
namespace {

using Words = std::array<std::uint64_t, 6>;
__extension__ using Wide = unsigned __int128;

constexpr Words kPrime{0xb9feffffffffaaab, 0x1eabfffeb153ffff, 0x6730d2a0f6b0f624,
                       0x64774b84f38512bf, 0x4b1ba7b6434bacd7, 0x1a0111ea397fe69a};
constexpr Words kMontgomerySquare{0xf4df1f341c341746, 0x0a76e6a609d104f1,
                                  0x8de5476c4c95b6d5, 0x67eb88a9939d83c0,
                                  0x9a793e85b519952d, 0x11988fe592cae3aa};  // 2^768 mod p
constexpr std::uint64_t kMinusInverse = 0x89f3fffcfffcfffd;                 // -1 / p mod 2^64
constexpr std::string_view kPrimeLessTwo =
    "1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf"
    "6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaa9";
constexpr std::string_view kRootExponent =
    "680447a8e5ff9a692c6e9ed90d2eb35d91dd2e13ce144afd"
    "9cc34a83dac3d8907aaffffac54ffffee7fbfffffffeaab";  // (p + 1) / 4

// Both return the carry.
bool add_to(Words& sum, const Words& other) {
  Wide carry = 0;
  for (std::size_t i = 0; i < sum.size(); ++i) {
    carry += Wide{sum[i]} + other[i];
    sum[i] = static_cast<std::uint64_t>(carry);
    carry >>= 64U;
  }
  return carry != 0;
}

bool subtract_from(Words& difference, const Words& other) {
  Wide borrow = 0;
  for (std::size_t i = 0; i < difference.size(); ++i) {
    borrow = Wide{difference[i]} - other[i] - borrow;
    difference[i] = static_cast<std::uint64_t>(borrow);
    borrow >>= 127U;
  }
  return borrow != 0;
}

// REQUIRES: it is below 2p.
Words below_prime(const Words& value) {
  Words less = value;
  return subtract_from(less, kPrime) ? value : less;
}

}  // namespace

Fp::Fp(std::uint64_t value) : Fp(Fp(Limbs{value}) * Fp(kMontgomerySquare)) {}

Fp Fp::of_hex(std::string_view digits) {
  Fp value;
  for (const char digit : digits) {
    value = value * Fp(16) + Fp(value_of_digit(digit));
  }
  return value;
}

Fp Fp::reduced(std::string_view bytes) {
  Fp value;
  for (const char byte : bytes) {
    value = value * Fp(256) + Fp(static_cast<unsigned char>(byte));
  }
  return value;
}

std::optional<Fp> Fp::canonical(std::string_view bytes) {
  const Fp value = reduced(bytes);
  return value.bytes() == bytes ? std::optional(value) : std::nullopt;
}

std::string Fp::bytes() const {
  const Limbs plain = (*this * Fp(Limbs{1})).limbs_;
  std::string bytes(kBytes, 0);
  for (std::size_t i = 0; i < kBytes; ++i) {
    bytes[kBytes - 1 - i] = static_cast<char>(plain[i / 8] >> (8 * (i % 8)));
  }
  return bytes;
}

// p has 381 bits, so the sum fits.
Fp Fp::operator+(const Fp& other) const {
  Limbs sum = limbs_;
  add_to(sum, other.limbs_);
  return Fp(below_prime(sum));
}

Fp Fp::operator-(const Fp& other) const {
  Limbs difference = limbs_;
  if (subtract_from(difference, other.limbs_)) {
    add_to(difference, kPrime);
  }
  return Fp(difference);
}

// Montgomery multiplication, limb by limb. `sum` stays below 2p.
Fp Fp::operator*(const Fp& other) const {
  Limbs sum{};
  for (const std::uint64_t factor : other.limbs_) {
    Wide product = Wide{limbs_[0]} * factor + sum[0];
    const std::uint64_t multiple = static_cast<std::uint64_t>(product) * kMinusInverse;
    Wide reduction = Wide{kPrime[0]} * multiple + static_cast<std::uint64_t>(product);
#pragma GCC unroll 5
    for (std::size_t i = 1; i < sum.size(); ++i) {
      product = Wide{limbs_[i]} * factor + sum[i] + (product >> 64U);
      reduction =
          Wide{kPrime[i]} * multiple + static_cast<std::uint64_t>(product) + (reduction >> 64U);
      sum[i - 1] = static_cast<std::uint64_t>(reduction);
    }
    sum.back() = static_cast<std::uint64_t>((product >> 64U) + (reduction >> 64U));
  }
  return Fp(below_prime(sum));
}

Fp Fp::inverse() const { return power(*this, kPrimeLessTwo); }

std::optional<Fp> Fp::square_root() const {
  const Fp root = power(*this, kRootExponent);
  return root * root == *this ? std::optional(root) : std::nullopt;
}

Fp2 Fp2::operator*(const Fp2& other) const {
  const Fp reals = real * other.real;
  const Fp imaginaries = imaginary * other.imaginary;
  return {reals - imaginaries,
          (real + imaginary) * (other.real + other.imaginary) - reals - imaginaries};
}

Fp2 Fp2::inverse() const {
  const Fp factor = (real * real + imaginary * imaginary).inverse();
  return {real * factor, -imaginary * factor};
}

// For a root a + bi, a^2 - b^2 is the real part, and a^2 + b^2 is a root of the norm.
std::optional<Fp2> Fp2::square_root() const {
  const Fp length = (real * real + imaginary * imaginary).square_root().value_or(Fp());
  const Fp half = Fp(2).inverse();
  for (const Fp& squares : {length, -length}) {
    const Fp a = ((squares + real) * half).square_root().value_or(Fp());
    const Fp b = ((squares - real) * half).square_root().value_or(Fp());
    for (const Fp2& root : {Fp2{a, b}, Fp2{a, -b}}) {
      if (root * root == *this) {
        return root;
      }
    }
  }
  return std::nullopt;
}

}  // namespace bls
