// The certificate authority that simulated machines trust. Its key is no secret (fixed_random.h),
// so its certificate must never be installed on a real machine.
#pragma once

#include <openssl/types.h>

#include <memory>
#include <string>
#include <vector>

namespace tls {

struct Identity {
  std::shared_ptr<EVP_PKEY> key;
  std::shared_ptr<X509> certificate;
};

// For a server with these host names. Errors, also below: std::runtime_error.
Identity identity_for(const std::vector<std::string>& names);

const std::string& authority_in_pem();
// The name under which OpenSSL looks for it in a folder of certificates, such as "5ed36f99.0".
std::string authority_file_name();

}  // namespace tls
