// Points of BLS12-381: y^2 = x^3 + 4 over Fp, and its twist y^2 = x^3 + 4(1 + i) over Fp2.
#pragma once

#include <optional>
#include <string_view>

#include "system/bls/field.h"

namespace bls {

template <class Field>
struct Point {
  Field x = {};
  Field y = {};
  bool is_identity = false;

  // Of the line through both; of the tangent if they are equal. REQUIRES: it is not vertical.
  Field slope_to(const Point& other) const {
    return x == other.x ? (x * (x + x + x)) * (y + y).inverse()
                        : (other.y - y) * (other.x - x).inverse();
  }
  Point sum_by(const Field& slope, const Point& other) const {
    const Field sum_x = slope * slope - x - other.x;
    return {sum_x, slope * (x - sum_x) - y};
  }
  Point operator+(const Point& other) const {
    if (is_identity || other.is_identity) {
      return is_identity ? other : *this;
    }
    return x == other.x && y == -other.y ? Point{{}, {}, true} : sum_by(slope_to(other), other);
  }
  Point operator-() const { return {x, -y, is_identity}; }

  // REQUIRES: `factor` is hexadecimal, and not zero.
  Point times(std::string_view factor) const {
    Point product = *this;
    for_later_bits(factor, [&](bool is_set) {
      product = product + product;
      product = is_set ? product + *this : product;
    });
    return product;
  }
};

using G1 = Point<Fp>;
using G2 = Point<Fp2>;

// From the compressed form of Zcash, of 48 and of 96 bytes. Null: the bytes are no such form, or
// the point is the identity, or it lies outside the subgroup of prime order.
std::optional<G1> decompress_g1(std::string_view bytes);
std::optional<G2> decompress_g2(std::string_view bytes);

// The suite BLS12381G1_XMD:SHA-256_SSWU_RO_ of RFC 9380. REQUIRES: `domain` has at most 255 bytes.
G1 hash_to_g1(std::string_view message, std::string_view domain);

}  // namespace bls
