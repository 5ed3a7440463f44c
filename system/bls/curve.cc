#include "system/bls/curve.h"

#include <string>

namespace bls {
namespace {

constexpr std::string_view kGroupOrder =
    "73eda753299d7d483339d80809a1d80553bda402fffe5bfe"
    "ffffffff00000001";

// The three highest bits of the first byte.
constexpr unsigned kCompressed = 0x80;
constexpr unsigned kIdentity = 0x40;
constexpr unsigned kGreaterY = 0x20;

std::optional<Fp> first_coordinate(std::string_view bytes) {
  std::string number(bytes.substr(0, Fp::kBytes));
  number.front() = static_cast<char>(static_cast<unsigned char>(number.front()) % kGreaterY);
  return Fp::canonical(number);
}

template <class Field>
std::optional<Point<Field>> point_at(const Field& x, const Field& constant, unsigned char flags) {
  const std::optional<Field> y = (x * x * x + constant).square_root();
  if (!y || (flags & (kCompressed | kIdentity)) != kCompressed) {
    return std::nullopt;
  }
  const Point<Field> point{x, y->exceeds_its_negative() == ((flags & kGreaterY) != 0) ? *y : -*y};
  return point.times(kGroupOrder).is_identity ? std::optional(point) : std::nullopt;
}

}  // namespace

std::optional<G1> decompress_g1(std::string_view bytes) {
  const std::optional<Fp> x = bytes.size() == Fp::kBytes ? first_coordinate(bytes) : std::nullopt;
  return x ? point_at(*x, Fp(4), static_cast<unsigned char>(bytes.front())) : std::nullopt;
}

std::optional<G2> decompress_g2(std::string_view bytes) {
  if (bytes.size() != 2 * Fp::kBytes) {
    return std::nullopt;
  }
  const std::optional<Fp> imaginary = first_coordinate(bytes);
  const std::optional<Fp> real = Fp::canonical(bytes.substr(Fp::kBytes));
  return real && imaginary ? point_at(Fp2{*real, *imaginary}, Fp2{Fp(4), Fp(4)},
                                      static_cast<unsigned char>(bytes.front()))
                           : std::nullopt;
}

}  // namespace bls
