#include "properties/rows/passwords.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <bit>
#include <charconv>

#include "properties/rows/database.h"
#include "system/text/text.h"

namespace rows {
namespace {

// Only guests see the exchange, so the nonce need not be random.
constexpr std::string_view kScramFirstBare = "n=,r=drawproof";

const unsigned char* bytes_of(const std::string& text) {
  return std::bit_cast<const unsigned char*>(text.data());
}

unsigned char* room_in(std::string& text) { return std::bit_cast<unsigned char*>(text.data()); }

std::string digest_with(const EVP_MD* hash, const std::string& text) {
  std::string digest(static_cast<std::size_t>(EVP_MD_size(hash)), '\0');
  EVP_Digest(text.data(), text.size(), room_in(digest), nullptr, hash, nullptr);
  return digest;
}

std::string hmac_sha256(const std::string& key, const std::string& text) {
  std::string digest(static_cast<std::size_t>(EVP_MD_size(EVP_sha256())), '\0');
  HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), bytes_of(text), text.size(),
       room_in(digest), nullptr);
  return digest;
}

std::string exclusive_or(std::string a, const std::string& b) {
  for (std::size_t i = 0; i < a.size(); ++i) {
    a[i] = static_cast<char>(a[i] ^ b.at(i));
  }
  return a;
}

std::string md5_in_hex(const std::string& text) {
  std::string hex;
  for (const char byte : digest_with(EVP_md5(), text)) {
    hex += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  }
  return hex;
}

std::string to_base64(const std::string& bytes) {
  std::string text((2 * bytes.size()) + 4, '\0');
  text.resize(static_cast<std::size_t>(
      EVP_EncodeBlock(room_in(text), bytes_of(bytes), static_cast<int>(bytes.size()))));
  return text;
}

std::string from_base64(const std::string& text) {
  std::string bytes(text.size(), '\0');
  const int size = EVP_DecodeBlock(room_in(bytes), bytes_of(text), static_cast<int>(text.size()));
  const auto padding = static_cast<int>(std::ranges::count(text, '='));
  bytes.resize(static_cast<std::size_t>(std::max(size - padding, 0)));
  return bytes;
}

std::string scram_attribute(const std::string& message, const std::string& name) {
  const std::size_t at = ("," + message).find("," + name + "=");
  if (at == std::string::npos) {
    throw Unreadable("its challenge of SCRAM lacks the attribute " + name);
  }
  const std::string rest = message.substr(at + 2);
  return rest.substr(0, rest.find(','));
}

}  // namespace

std::string md5_proof(const std::string& user, const std::string& password, std::string_view salt) {
  return "md5" + md5_in_hex(md5_in_hex(password + user).append(salt));
}

std::string scram_first_message() { return std::string("n,,").append(kScramFirstBare); }

std::string scram_final_message(const std::string& password, const std::string& server_first) {
  const std::string salt = from_base64(scram_attribute(server_first, "s"));
  const std::string count = scram_attribute(server_first, "i");
  int iterations = 1;
  std::from_chars(count.data(), std::to_address(count.end()), iterations);
  std::string salted(static_cast<std::size_t>(EVP_MD_size(EVP_sha256())), '\0');
  PKCS5_PBKDF2_HMAC(password.data(), static_cast<int>(password.size()), bytes_of(salt),
                    static_cast<int>(salt.size()), iterations, EVP_sha256(),
                    static_cast<int>(salted.size()), room_in(salted));

  const std::string without_proof = "c=biws,r=" + scram_attribute(server_first, "r");
  const std::string key = hmac_sha256(salted, "Client Key");
  const std::string signature =
      hmac_sha256(digest_with(EVP_sha256(), key),
                  fmt::format("{},{},{}", kScramFirstBare, server_first, without_proof));
  return without_proof + ",p=" + to_base64(exclusive_or(key, signature));
}

std::string native_proof(const std::string& password, const std::string& scramble) {
  const std::string once = digest_with(EVP_sha1(), password);
  return exclusive_or(once, digest_with(EVP_sha1(), scramble + digest_with(EVP_sha1(), once)));
}

std::string caching_sha2_proof(const std::string& password, const std::string& scramble) {
  const std::string once = digest_with(EVP_sha256(), password);
  return exclusive_or(once, digest_with(EVP_sha256(), digest_with(EVP_sha256(), once) + scramble));
}

}  // namespace rows
