// The field of BLS12-381 and its quadratic extension. Nothing here runs in constant time, so it
// must not handle secrets.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace bls {

// An integer modulo the prime p, in Montgomery form.
class Fp {
 public:
  static constexpr std::size_t kBytes = 48;

  Fp() = default;
  explicit Fp(std::uint64_t value);
  static Fp of_hex(std::string_view digits);  // of a constant
  // Both take bytes with the most significant first. The second is null unless they are below p.
  static Fp reduced(std::string_view bytes);
  static std::optional<Fp> canonical(std::string_view bytes);
  std::string bytes() const;

  Fp operator+(const Fp& other) const;
  Fp operator-(const Fp& other) const;
  Fp operator-() const { return Fp() - *this; }
  Fp operator*(const Fp& other) const;
  bool operator==(const Fp&) const = default;
  Fp inverse() const;  // of zero: zero
  std::optional<Fp> square_root() const;
  bool is_odd() const { return (bytes().back() & 1) != 0; }
  bool exceeds_its_negative() const { return bytes() > (-*this).bytes(); }

 private:
  using Limbs = std::array<std::uint64_t, 6>;  // the least significant first
  explicit Fp(const Limbs& limbs) : limbs_(limbs) {}

  Limbs limbs_{};
};

// real + imaginary * i, where i * i = -1.
struct Fp2 {
  Fp real;
  Fp imaginary;

  Fp2 operator+(const Fp2& other) const { return {real + other.real, imaginary + other.imaginary}; }
  Fp2 operator-(const Fp2& other) const { return {real - other.real, imaginary - other.imaginary}; }
  Fp2 operator-() const { return {-real, -imaginary}; }
  Fp2 operator*(const Fp2& other) const;
  bool operator==(const Fp2&) const = default;
  Fp2 inverse() const;
  std::optional<Fp2> square_root() const;
  bool exceeds_its_negative() const {
    return (imaginary == Fp() ? real : imaginary).exceeds_its_negative();
  }
};

// REQUIRES: lower case.
constexpr unsigned value_of_digit(char digit) {
  return static_cast<unsigned>(digit <= '9' ? digit - '0' : digit - 'a' + 10);
}

// Calls `take(is_set)` for each bit of a hexadecimal number that follows its leading 1.
template <class Take>
void for_later_bits(std::string_view number, Take take) {
  bool has_begun = false;
  for (const char digit : number) {
    for (unsigned mask = 8; mask != 0; mask >>= 1U) {
      const bool is_set = (value_of_digit(digit) & mask) != 0;
      if (has_begun) {
        take(is_set);
      }
      has_begun = has_begun || is_set;
    }
  }
}

// REQUIRES: `exponent` is hexadecimal, and not zero.
template <class Field>
Field power(const Field& base, std::string_view exponent) {
  Field result = base;
  for_later_bits(exponent, [&](bool is_set) {
    result = result * result;
    result = is_set ? result * base : result;
  });
  return result;
}

}  // namespace bls
