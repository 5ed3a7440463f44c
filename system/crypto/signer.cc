#include "system/crypto/signer.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/params.h>

#include <array>
#include <stdexcept>

#include "system/crypto/sha256.h"

namespace crypto {
namespace {

std::shared_ptr<EVP_MAC_CTX> keyed(const std::string& secret) {
  // Finding the algorithm costs more than hundreds of signatures, so it is done once.
  static const std::unique_ptr<EVP_MAC, void (*)(EVP_MAC*)> hmac(
      EVP_MAC_fetch(nullptr, "HMAC", nullptr), EVP_MAC_free);
  std::shared_ptr<EVP_MAC_CTX> made(EVP_MAC_CTX_new(hmac.get()), EVP_MAC_CTX_free);
  std::string digest = "SHA256";
  const std::array<OSSL_PARAM, 2> parameters{
      OSSL_PARAM_construct_utf8_string("digest", digest.data(), 0), OSSL_PARAM_construct_end()};
  if (made == nullptr ||
      EVP_MAC_init(made.get(), reinterpret_cast<const unsigned char*>(secret.data()), secret.size(),
                   parameters.data()) != 1) {
    throw std::runtime_error("libcrypto has no HMAC-SHA-256");
  }
  return made;
}

}  // namespace

Signer::Signer(const std::string& secret, std::size_t bytes) : mac_(keyed(secret)), bytes_(bytes) {}

std::string Signer::sign(std::string_view text) const {
  std::array<unsigned char, EVP_MAX_MD_SIZE> mac{};
  std::size_t size = 0;
  // A null key restarts the HMAC with the key that it already has.
  if (EVP_MAC_init(mac_.get(), nullptr, 0, nullptr) != 1 ||
      EVP_MAC_update(mac_.get(), reinterpret_cast<const unsigned char*>(text.data()),
                     text.size()) != 1 ||
      EVP_MAC_final(mac_.get(), mac.data(), &size, mac.size()) != 1 || size < bytes_) {
    throw std::runtime_error("libcrypto cannot sign");
  }
  return hex_of_bytes({reinterpret_cast<const char*>(mac.data()), bytes_});
}

bool Signer::verify(std::string_view text, std::string_view signature) const {
  const std::string good = sign(text);
  return signature.size() == good.size() &&
         CRYPTO_memcmp(signature.data(), good.data(), good.size()) == 0;
}

}  // namespace crypto
