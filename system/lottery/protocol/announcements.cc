#include "system/lottery/protocol/announcements.h"

#include <openssl/evp.h>

#include <array>
#include <memory>
#include <stdexcept>
#include <utility>

#include "system/lottery/protocol/sha256.h"
#include "system/rpc/codec.h"

namespace lottery {
namespace {

constexpr std::size_t kTag_bytes = 16;
// Each key seals one text, so the nonce may always be the same.
constexpr std::array<unsigned char, 12> kNonce{};

using Cipher = std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)>;

Cipher start(std::string_view key, bool encrypts) {
  Cipher cipher(EVP_CIPHER_CTX_new(), &EVP_CIPHER_CTX_free);
  const Digest bytes = digest_of_hex(key);
  if (cipher == nullptr || EVP_CipherInit_ex(cipher.get(), EVP_aes_256_gcm(), nullptr, bytes.data(),
                                             kNonce.data(), encrypts ? 1 : 0) != 1) {
    throw std::runtime_error("OpenSSL has no AES-256-GCM");
  }
  return cipher;
}

unsigned char* bytes_in(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }

// False when the tag does not fit the text.
bool run(EVP_CIPHER_CTX* cipher, std::string_view from, std::string& to) {
  to.resize(from.size());
  int count = 0;
  int rest = 0;
  return EVP_CipherUpdate(cipher, bytes_in(to), &count,
                          reinterpret_cast<const unsigned char*>(from.data()),
                          static_cast<int>(from.size())) == 1 &&
         EVP_CipherFinal_ex(cipher, bytes_in(to) + count, &rest) == 1;
}

DrawResultView opened(const PublishedResult& published, std::string_view sealed) {
  const auto secret = rpc::decode_known<DrawnNumbers>(unseal(sealed, published.key));
  DrawResultView view = published.result;
  view.seed = secret.seed;
  view.beacon = secret.beacon;
  view.numbers = secret.numbers;
  return view;
}

}  // namespace

std::string result_key(std::string_view draw, std::string_view seed) {
  return hex_of(sha256("result of " + std::string(draw) + ": " + std::string(seed)));
}

std::string sealed_text(const DrawnNumbers& secret) {
  constexpr std::size_t kDigitsMax = 20;  // of a 64-bit number, with its sign
  std::string text = rpc::encode(secret);
  for (const std::int64_t number : secret.numbers) {
    text.append(kDigitsMax - std::to_string(number).size(), ' ');
  }
  return text;
}

std::string seal(std::string_view text, std::string_view key) {
  const Cipher cipher = start(key, true);
  std::string sealed;
  std::string tag(kTag_bytes, '\0');
  if (!run(cipher.get(), text, sealed) ||
      EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_GCM_GET_TAG, kTag_bytes, tag.data()) != 1) {
    throw std::runtime_error("OpenSSL cannot encrypt");
  }
  return hex_of_bytes(sealed + tag);
}

std::string unseal(std::string_view sealed, std::string_view key) {
  const std::string bytes = bytes_of_hex(sealed);
  if (bytes.size() < kTag_bytes || !is_digest(key)) {
    return {};
  }
  const std::string_view text(bytes.data(), bytes.size() - kTag_bytes);
  std::string tag = bytes.substr(text.size());
  const Cipher cipher = start(key, false);
  std::string found;
  const bool whole =
      EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_GCM_SET_TAG, kTag_bytes, tag.data()) == 1 &&
      run(cipher.get(), text, found);
  return whole ? found : std::string();
}

void follow(AnnouncedResult& result, const OutboxRow& row) {
  if (row.kind == "drawn") {
    result.sealed = rpc::decode_known<SealedNumbers>(row.payload).sealed;
  } else if (row.kind == "published") {
    result.view = opened(rpc::decode_known<PublishedResult>(row.payload), result.sealed);
  } else if (row.kind == "counted" || row.kind == "settled") {
    auto fixed = rpc::decode_known<PrizesFixed>(row.payload);
    result.view.state = std::move(fixed.state);
    result.view.tiers = std::move(fixed.tiers);
  } else if (row.kind == "corrected") {
    result.view.notice = rpc::decode_known<NoticeChanged>(row.payload).notice;
  } else if (row.kind != "closed") {
    throw rpc::CodecError("a draw has no announcement of kind " + row.kind);
  }
}

}  // namespace lottery
