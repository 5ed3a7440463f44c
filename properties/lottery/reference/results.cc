#include "properties/lottery/reference/results.h"

#include <openssl/evp.h>

#include <bit>
#include <span>
#include <stdexcept>

namespace properties {
namespace {

// Uses another function of libcrypto than the ledger does.
std::string sha256(std::string_view bytes) {
  std::string digest(32, '\0');
  unsigned int size = 0;
  if (EVP_Digest(bytes.data(), bytes.size(), reinterpret_cast<unsigned char*>(digest.data()), &size,
                 EVP_sha256(), nullptr) != 1 ||
      size != digest.size()) {
    throw std::runtime_error("libcrypto has no SHA-256");
  }
  return digest;
}

std::string to_hex(std::string_view bytes) {
  std::string hex;
  for (const char c : bytes) {
    const auto byte = static_cast<unsigned char>(c);
    hex += "0123456789abcdef"[byte / 16];
    hex += "0123456789abcdef"[byte % 16];
  }
  return hex;
}

// RFC 6962, section 2.1, as it is written there: split at the greatest power of two that
// is smaller than the number of leaves.
std::string tree_hash(std::span<const std::string> leaves) {
  if (leaves.empty()) {
    return sha256("");
  }
  if (leaves.size() == 1) {
    return sha256(std::string(1, '\0') + leaves[0]);
  }
  const std::size_t left = std::bit_floor(leaves.size() - 1);
  return sha256("\x01" + tree_hash(leaves.first(left)) + tree_hash(leaves.subspan(left)));
}

}  // namespace

std::string sha256_hex(std::string_view bytes) { return to_hex(sha256(bytes)); }

bool is_hash(std::string_view hex) {
  return hex.size() == 64 && hex.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

std::string from_hex(std::string_view hex) {
  std::string bytes;
  for (std::size_t i = 0; i + 1 < hex.size(); i += 2) {
    bytes += static_cast<char>(std::stoi(std::string(hex.substr(i, 2)), nullptr, 16));
  }
  return bytes;
}

Manifest manifest_of(const std::vector<Ticket>& tickets) {
  Manifest manifest;
  std::vector<std::string> leaves;
  for (const Ticket& ticket : tickets) {
    manifest.count += 1;
    manifest.sum += ticket.price;
    leaves.push_back(std::to_string(ticket.number) + ':' + std::to_string(ticket.price) + ':' +
                     ticket.purchase + ':' + ticket.choice + ':' + ticket.owner);
  }
  manifest.root = to_hex(tree_hash(leaves));
  return manifest;
}

std::string chained_hash(const std::string& bytes, std::uint64_t block) {
  std::string numbered = bytes + std::string(4, '\0');
  for (std::size_t i = 0; i < 4; ++i, block /= 256) {
    numbered[numbered.size() - 1 - i] = static_cast<char>(block % 256);
  }
  return sha256(numbered);
}

std::string key_of_result(std::string_view draw, std::string_view seed) {
  std::string text = "result of ";
  text.append(draw).append(": ").append(seed);
  return sha256_hex(text);
}

std::string encrypted(std::string_view text, std::string_view key) {
  const auto bytes = [](auto& string) {
    return reinterpret_cast<unsigned char*>(const_cast<char*>(string.data()));
  };
  const std::string secret = from_hex(key);
  std::string nonce(12, '\0');
  std::string result(text.size() + 16, '\0');
  int count = 0;
  EVP_CIPHER_CTX* cipher = EVP_CIPHER_CTX_new();
  const bool done =
      EVP_EncryptInit_ex(cipher, EVP_aes_256_gcm(), nullptr, bytes(secret), bytes(nonce)) == 1 &&
      EVP_EncryptUpdate(cipher, bytes(result), &count, bytes(text),
                        static_cast<int>(text.size())) == 1 &&
      EVP_EncryptFinal_ex(cipher, bytes(result) + text.size(), &count) == 1 &&
      EVP_CIPHER_CTX_ctrl(cipher, EVP_CTRL_AEAD_GET_TAG, 16, bytes(result) + text.size()) == 1;
  EVP_CIPHER_CTX_free(cipher);
  if (!done) {
    throw std::runtime_error("libcrypto has no AES-256-GCM");
  }
  return to_hex(result);
}

bool leads_to(std::string_view value, std::int64_t times, std::string_view known) {
  if (!is_hash(value)) {
    return false;
  }
  std::string bytes = from_hex(value);
  for (; times > 0; --times) {
    bytes = sha256(bytes);
  }
  return to_hex(bytes) == known;
}

bool may_be_value(std::string_view value, const lottery::BeaconRound& beacon) {
  return beacon.chain.empty()
             ? leads_to(value, beacon.round - beacon.known_round, beacon.known_value)
             : value.size() == 96 && value.find_first_not_of("0123456789abcdef") == value.npos;
}

std::int64_t moment_of(const lottery::BeaconRound& beacon) {
  return beacon.chain.empty() ? beacon.round * beacon.period_us
                              : (1'692'803'367 + 3 * (beacon.round - 1)) * 1'000'000;
}

}  // namespace properties
