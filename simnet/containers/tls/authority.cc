#include "simnet/containers/tls/authority.h"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "simnet/containers/tls/fixed_random.h"
#include "system/text/text.h"

namespace tls {
namespace {

using Extensions = std::vector<std::pair<int, std::string>>;

// `issuer`: null if it signs itself. Python's strict checks want the identifiers of both keys.
Identity signed_identity(std::uint8_t number, const std::string& name, Extensions extensions,
                         const Identity* issuer) {
  const Identity own{.key = {fixed_key(number), EVP_PKEY_free},
                     .certificate = {X509_new_ex(context_with_fixed_random(), nullptr), X509_free}};
  const Identity& signer = issuer == nullptr ? own : *issuer;
  X509* const it = own.certificate.get();
  X509_set_version(it, X509_VERSION_3);
  ASN1_INTEGER_set(X509_get_serialNumber(it), number);
  ASN1_TIME_set_string_X509(X509_getm_notBefore(it), "20000101000000Z");
  ASN1_TIME_set_string_X509(X509_getm_notAfter(it), "20991231235959Z");
  X509_NAME_add_entry_by_txt(X509_get_subject_name(it), "CN", MBSTRING_ASC,
                             reinterpret_cast<const unsigned char*>(name.c_str()), -1, -1, 0);
  X509_set_issuer_name(it, X509_get_subject_name(signer.certificate.get()));
  X509_set_pubkey(it, own.key.get());
  X509V3_CTX context{};
  X509V3_set_ctx(&context, signer.certificate.get(), it, nullptr, nullptr, 0);
  extensions.emplace_back(NID_subject_key_identifier, "hash");
  extensions.emplace_back(NID_authority_key_identifier, "keyid:always");
  for (const auto& [id, value] : extensions) {
    X509_EXTENSION* const extension = X509V3_EXT_conf_nid(nullptr, &context, id, value.c_str());
    check(extension != nullptr && X509_add_ext(it, extension, -1) == 1, "describe a certificate");
    X509_EXTENSION_free(extension);
  }
  check(X509_sign(it, signer.key.get(), EVP_sha256()) > 0, "sign a certificate");
  return own;
}

const Identity& authority() {
  static const Identity kAuthority =
      signed_identity(1, "drawproof: only for simulated machines",
                      {{NID_basic_constraints, "critical,CA:TRUE"},
                       {NID_key_usage, "critical,keyCertSign,cRLSign"}},
                      nullptr);
  return kAuthority;
}

}  // namespace

Identity identity_for(const std::vector<std::string>& names) {
  return signed_identity(2, "drawproof server",
                         {{NID_basic_constraints, "critical,CA:FALSE"},
                          {NID_key_usage, "critical,digitalSignature"},
                          {NID_ext_key_usage, "serverAuth"},
                          {NID_subject_alt_name, fmt::format("DNS:{}", fmt::join(names, ",DNS:"))}},
                         &authority());
}

const std::string& authority_in_pem() {
  static const std::string kText = [] {
    const std::unique_ptr<BIO, decltype(&BIO_free)> memory(BIO_new(BIO_s_mem()), BIO_free);
    check(PEM_write_bio_X509(memory.get(), authority().certificate.get()) == 1, "write PEM");
    std::string text(BIO_ctrl_pending(memory.get()), '\0');
    BIO_read(memory.get(), text.data(), static_cast<int>(text.size()));
    return text;
  }();
  return kText;
}

std::string authority_file_name() {
  return fmt::format("{:08x}.0", X509_subject_name_hash(authority().certificate.get()));
}

}  // namespace tls
