#include "system/lottery/accounts/one_time_code.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <stdexcept>

namespace lottery {

std::string one_time_code(std::string_view secret, std::int64_t step) {
  std::array<unsigned char, 8> counter{};
  for (std::size_t i = 0; i < counter.size(); ++i) {
    counter[i] = static_cast<unsigned char>(step >> (56 - 8 * i));
  }
  std::array<unsigned char, 20> mac{};
  if (HMAC(EVP_sha1(), secret.data(), static_cast<int>(secret.size()), counter.data(),
           counter.size(), mac.data(), nullptr) == nullptr) {
    throw std::runtime_error("libcrypto has no HMAC-SHA-1");
  }
  std::uint32_t number = 0;  // RFC 4226, section 5.3
  for (std::size_t i = 0; i < 4; ++i) {
    number = number << 8 | mac[(mac.back() & 15U) + i];
  }
  return std::to_string(1'000'000 + (number & 0x7fff'ffffU) % 1'000'000).substr(1);
}

std::string base32_of(std::string_view bytes) {
  constexpr std::string_view kLetters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  std::string text;
  std::uint32_t bits = 0;
  int count = 0;
  for (const char byte : bytes) {
    bits = bits << 8 | static_cast<unsigned char>(byte);
    for (count += 8; count >= 5; count -= 5) {
      text += kLetters[bits >> (count - 5) & 31];
    }
  }
  return count == 0 ? text : text + kLetters[bits << (5 - count) & 31];
}

}  // namespace lottery
