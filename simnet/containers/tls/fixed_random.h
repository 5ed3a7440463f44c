// A library context of OpenSSL whose random numbers are the same at every request. Keys, signatures
// and handshakes are then the same in each run, and worthless outside of a simulation.
#pragma once

#include <openssl/types.h>

#include <cstdint>

namespace tls {

// It lives as long as the process, and is apart from the default context.
OSSL_LIB_CTX* context_with_fixed_random();

// A key on the curve P-256 that follows from the number. The caller frees it.
EVP_PKEY* fixed_key(std::uint8_t number);

// Errors: std::runtime_error with `what` and OpenSSL's reason, unless `has_succeeded`.
void check(bool has_succeeded, const char* what);

}  // namespace tls
