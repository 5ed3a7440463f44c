#include "simnet/containers/tls/fixed_random.h"

#include <openssl/core_dispatch.h>
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/params.h>
#include <openssl/provider.h>
#include <openssl/rand.h>

#include <array>
#include <span>
#include <stdexcept>
#include <string>

namespace tls {
namespace {

constexpr const char* kProvider = "drawproof-fixed";

std::uint8_t& key_number() {
  static std::uint8_t number = 0;
  return number;
}

// The first byte is small, so that a number below the order of a curve is accepted at once.
int fill_fixed(void* /*generator*/, unsigned char* into, std::size_t size, unsigned /*strength*/,
               int /*resists_prediction*/, const unsigned char* /*more*/,
               std::size_t /*more_size*/) {
  constexpr unsigned kFirst = 13;
  constexpr unsigned kStep = 167;
  unsigned next = kFirst + key_number();
  for (unsigned char& byte : std::span(into, size)) {
    byte = static_cast<unsigned char>(next);
    next += kStep;
  }
  return 1;
}

int describe_generator(void* /*generator*/, OSSL_PARAM* wanted) {
  constexpr unsigned kStrength_bits = 1024;
  constexpr unsigned kLargestRequest_bytes = 1U << 16U;
  for (const auto& [name, value] :
       {std::pair(OSSL_RAND_PARAM_STATE, unsigned{EVP_RAND_STATE_READY}),
        {OSSL_RAND_PARAM_STRENGTH, kStrength_bits},
        {OSSL_RAND_PARAM_MAX_REQUEST, kLargestRequest_bytes}}) {
    if (OSSL_PARAM* const found = OSSL_PARAM_locate(wanted, name)) {
      OSSL_PARAM_set_uint(found, value);
    }
  }
  return 1;
}

void* new_generator(void* /*provider*/, void* /*parent*/, const OSSL_DISPATCH* /*of_parent*/) {
  return &key_number();
}
void free_generator(void* /*generator*/) {}
int do_nothing(void* /*generator*/) { return 1; }
int instantiate(void* /*generator*/, unsigned /*strength*/, int /*resists_prediction*/,
                const unsigned char* /*text*/, std::size_t /*size*/, const OSSL_PARAM* /*given*/) {
  return 1;
}

template <class Function>
OSSL_DISPATCH dispatch(int id, Function* function) {
  return {.function_id = id, .function = reinterpret_cast<void (*)()>(function)};
}

const OSSL_ALGORITHM* algorithms_for(void* /*provider*/, int operation, int* is_volatile) {
  static const std::array kGenerator{dispatch(OSSL_FUNC_RAND_NEWCTX, new_generator),
                                     dispatch(OSSL_FUNC_RAND_FREECTX, free_generator),
                                     dispatch(OSSL_FUNC_RAND_INSTANTIATE, instantiate),
                                     dispatch(OSSL_FUNC_RAND_UNINSTANTIATE, do_nothing),
                                     dispatch(OSSL_FUNC_RAND_ENABLE_LOCKING, do_nothing),
                                     dispatch(OSSL_FUNC_RAND_GENERATE, fill_fixed),
                                     dispatch(OSSL_FUNC_RAND_GET_CTX_PARAMS, describe_generator),
                                     OSSL_DISPATCH{}};
  static const std::array kAlgorithms{OSSL_ALGORITHM{.algorithm_names = kProvider,
                                                     .property_definition = "",
                                                     .implementation = kGenerator.data(),
                                                     .algorithm_description = nullptr},
                                      OSSL_ALGORITHM{}};
  *is_volatile = 0;
  return operation == OSSL_OP_RAND ? kAlgorithms.data() : nullptr;
}

int start_provider(const OSSL_CORE_HANDLE* /*core*/, const OSSL_DISPATCH* /*of_core*/,
                   const OSSL_DISPATCH** own, void** /*provider*/) {
  static const std::array kFunctions{dispatch(OSSL_FUNC_PROVIDER_QUERY_OPERATION, algorithms_for),
                                     OSSL_DISPATCH{}};
  *own = kFunctions.data();
  return 1;
}

}  // namespace

void check(bool has_succeeded, const char* what) {
  if (!has_succeeded) {
    const char* const reason = ERR_reason_error_string(ERR_get_error());
    throw std::runtime_error(std::string("OpenSSL cannot ") + what + ": " +
                             (reason == nullptr ? "it gives no reason" : reason));
  }
}

OSSL_LIB_CTX* context_with_fixed_random() {
  static OSSL_LIB_CTX* const kContext = [] {
    OSSL_LIB_CTX* const context = OSSL_LIB_CTX_new();
    check(OSSL_PROVIDER_add_builtin(context, kProvider, start_provider) == 1 &&
              OSSL_PROVIDER_load(context, kProvider) != nullptr &&
              OSSL_PROVIDER_load(context, "default") != nullptr &&
              RAND_set_DRBG_type(context, kProvider, nullptr, nullptr, nullptr) == 1,
          "use fixed random numbers");
    return context;
  }();
  return kContext;
}

EVP_PKEY* fixed_key(std::uint8_t number) {
  key_number() = number;
  EVP_PKEY* const key = EVP_PKEY_Q_keygen(context_with_fixed_random(), nullptr, "EC", "P-256");
  key_number() = 0;
  check(key != nullptr, "make a key");
  return key;
}

}  // namespace tls
