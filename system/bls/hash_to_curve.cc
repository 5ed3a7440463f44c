// Section numbers are those of RFC 9380.
#include <openssl/sha.h>

#include <ranges>
#include <span>
#include <string>

#include "system/bls/curve.h"
#include "system/bls/isogeny.h"

namespace bls {
namespace {

constexpr std::size_t kBytesPerElement = 64;
constexpr std::string_view kEffectiveCofactor = "d201000000010001";

std::string hash_of(const std::string& bytes) {
  std::string digest(SHA256_DIGEST_LENGTH, 0);
  SHA256(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(),
         reinterpret_cast<unsigned char*>(digest.data()));
  return digest;
}

// expand_message_xmd (5.3.1), for two elements.
std::string expanded(std::string_view message, std::string_view domain) {
  constexpr std::size_t kWanted = 2 * kBytesPerElement;
  const std::string tag = std::string(domain) + static_cast<char>(domain.size());
  const std::string first = hash_of(std::string(SHA256_CBLOCK, 0).append(message) +
                                    std::string{0, static_cast<char>(kWanted), 0} + tag);
  std::string all;
  std::string block(first.size(), 0);
  for (char number = 1; all.size() < kWanted; ++number) {
    for (std::size_t i = 0; i < block.size(); ++i) {
      block[i] = static_cast<char>(block[i] ^ first[i]);
    }
    block = hash_of(block + number + tag);
    all += block;
  }
  return all;
}

// The simplified Shallue-van de Woestijne-Ulas map (6.6.2), to the isogenous curve.
G1 mapped(const Fp& u) {
  const Fp a = Fp::of_hex(isogeny::kA);
  const Fp b = Fp::of_hex(isogeny::kB);
  const Fp z(11);
  const auto y_at = [&](const Fp& x) { return (x * x * x + a * x + b).square_root(); };
  const Fp step = z * u * u;
  const Fp sum = step * step + step;
  Fp x = sum == Fp() ? b * (z * a).inverse() : -b * a.inverse() * (Fp(1) + sum.inverse());
  x = y_at(x) ? x : step * x;
  const Fp y = y_at(x).value();
  return {x, y.is_odd() == u.is_odd() ? y : -y};
}

Fp evaluated(std::span<const std::string_view> polynomial, const Fp& x) {
  Fp value;
  for (const std::string_view coefficient : std::views::reverse(polynomial)) {
    value = value * x + Fp::of_hex(coefficient);
  }
  return value;
}

// 6.6.3
G1 on_the_curve(const G1& point) {
  const Fp below_x = evaluated(isogeny::kXDenominator, point.x);
  const Fp below_y = evaluated(isogeny::kYDenominator, point.x);
  return {evaluated(isogeny::kXNumerator, point.x) * below_x.inverse(),
          point.y * evaluated(isogeny::kYNumerator, point.x) * below_y.inverse(),
          below_x == Fp() || below_y == Fp()};
}

}  // namespace

G1 hash_to_g1(std::string_view message, std::string_view domain) {
  const std::string bytes = expanded(message, domain);
  const G1 first = on_the_curve(mapped(Fp::reduced(bytes.substr(0, kBytesPerElement))));
  const G1 second = on_the_curve(mapped(Fp::reduced(bytes.substr(kBytesPerElement))));
  return (first + second).times(kEffectiveCofactor);
}

}  // namespace bls
