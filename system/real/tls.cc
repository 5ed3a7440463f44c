#include "system/real/tls.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <array>
#include <boost/asio/ssl/host_name_verification.hpp>
#include <boost/asio/ssl/impl/src.hpp>
#include <charconv>
#include <mutex>
#include <string_view>
#include <utility>

namespace real {
namespace {

namespace ssl = env::asio::ssl;

using PortTest = std::function<bool(std::uint16_t port)>;

void require(const env::error_code& error, const std::string& file, const char* what) {
  if (error) {
    throw TlsError(file + ": " + what + ": " + error.message());
  }
}

TlsContext read_certificate(const Identity& identity) {
  auto tls = std::make_shared<ssl::context>(ssl::context::tls);
  env::error_code error;
  tls->use_certificate_chain_file(identity.certificate, error);
  require(error, identity.certificate, "this certificate cannot be used");
  tls->use_private_key_file(identity.key, ssl::context::pem, error);
  require(error, identity.key, "this key cannot be used, or belongs to another certificate");
  if (::SSL_CTX_check_private_key(tls->native_handle()) != 1) {
    ::ERR_clear_error();
    throw TlsError(identity.key + ": this key belongs to another certificate");
  }
  return tls;
}

// A context must not change while connections use it, so each handshake looks here.
struct Renewal {
  std::mutex mutex;
  TlsContext latest;  // null: the first certificate holds
};

// OpenSSL calls it for what a context owns.
template <class Owned>
void forget(void* /*parent*/, void* owned, CRYPTO_EX_DATA* /*data*/, int /*index*/,
            long /*argument*/, void* /*pointer*/) {
  delete static_cast<Owned*>(owned);
}

int place_of_renewal() {
  static const int place = SSL_CTX_get_ex_new_index(0, nullptr, nullptr, nullptr, forget<Renewal>);
  return place;
}

int show_latest(SSL* connection, void* argument) {
  auto* const renewal = static_cast<Renewal*>(argument);
  const std::lock_guard lock(renewal->mutex);
  if (renewal->latest == nullptr) {
    return 1;
  }
  SSL_CTX* const latest = renewal->latest->native_handle();
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(latest, &chain);
  ::SSL_certs_clear(connection);  // the new key may be of another kind
  return ::SSL_use_cert_and_key(connection, ::SSL_CTX_get0_certificate(latest),
                                ::SSL_CTX_get0_privatekey(latest), chain, 1);
}

TlsContext with_certificate(const Identity& identity) {
  TlsContext tls = read_certificate(identity);
  auto* renewal = new Renewal;  // the context owns it
  ::SSL_CTX_set_ex_data(tls->native_handle(), place_of_renewal(), renewal);
  ::SSL_CTX_set_cert_cb(tls->native_handle(), show_latest, renewal);
  return tls;
}

// As a protocol of ALPN: its length, and the port in decimal digits.
std::string protocol_of(std::uint16_t port) {
  const std::string digits = std::to_string(port);
  return static_cast<char>(digits.size()) + digits;
}

// 0: it is none.
std::uint16_t port_in(std::string_view digits) {
  std::uint16_t port = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), port);
  return error == std::errc() && end == digits.data() + digits.size() ? port : 0;
}

// OpenSSL calls it with what the caller wants.
int choose(SSL* /*connection*/, const unsigned char** chosen, unsigned char* chosen_size,
           const unsigned char* wanted, unsigned int wanted_size, void* test) {
  if (wanted_size < 2 || wanted[0] + 1U != wanted_size) {
    return SSL_TLSEXT_ERR_ALERT_FATAL;
  }
  const std::string_view digits(reinterpret_cast<const char*>(wanted + 1), wanted[0]);
  if (!(*static_cast<PortTest*>(test))(port_in(digits))) {
    return SSL_TLSEXT_ERR_ALERT_FATAL;
  }
  *chosen = wanted + 1;
  *chosen_size = wanted[0];
  return SSL_TLSEXT_ERR_OK;
}

}  // namespace

TlsContext website_tls(const Identity& identity) {
  TlsContext tls = with_certificate(identity);
  ::SSL_CTX_set_min_proto_version(tls->native_handle(), TLS1_2_VERSION);
  return tls;
}

TlsContext server_tls(const Identity& identity) {
  TlsContext tls = with_certificate(identity);
  ::SSL_CTX_set_min_proto_version(tls->native_handle(), TLS1_3_VERSION);
  ::SSL_CTX_set_num_tickets(tls->native_handle(), 0);  // connections last, so none is resumed
  // The peer has the authority's certificate. Checking and sending it makes each handshake dearer.
  ::SSL_CTX_set_mode(tls->native_handle(), SSL_MODE_NO_AUTO_CHAIN);
  env::error_code error;
  tls->load_verify_file(identity.authority, error);
  require(error, identity.authority, "this certificate cannot be used");
  tls->set_verify_mode(ssl::verify_peer | ssl::verify_fail_if_no_peer_cert);
  return tls;
}

TlsContext visitor_tls() {
  auto tls = std::make_shared<ssl::context>(ssl::context::tls_client);
  ::SSL_CTX_set_min_proto_version(tls->native_handle(), TLS1_2_VERSION);
  env::error_code error;
  tls->set_default_verify_paths(error);
  require(error, "the authorities of this machine", "they cannot be used");
  tls->set_verify_mode(ssl::verify_peer);
  return tls;
}

void renew(const TlsContext& tls, const Identity& identity) {
  TlsContext latest = read_certificate(identity);
  auto* const renewal =
      static_cast<Renewal*>(::SSL_CTX_get_ex_data(tls->native_handle(), place_of_renewal()));
  const std::lock_guard lock(renewal->mutex);
  renewal->latest = std::move(latest);
}

// The first of its DNS names, or else its common name, as callers verify it.
std::string name_shown(TlsSocket& socket) {
  const X509* const shown = ::SSL_get0_peer_certificate(socket.native_handle());
  if (shown == nullptr) {
    return {};
  }
  const std::unique_ptr<GENERAL_NAMES, void (*)(GENERAL_NAMES*)> names(
      static_cast<GENERAL_NAMES*>(
          ::X509_get_ext_d2i(shown, NID_subject_alt_name, nullptr, nullptr)),
      ::GENERAL_NAMES_free);
  std::string name;
  for (int i = 0; names != nullptr && name.empty() && i < sk_GENERAL_NAME_num(names.get()); ++i) {
    if (const GENERAL_NAME* each = sk_GENERAL_NAME_value(names.get(), i); each->type == GEN_DNS) {
      name.assign(reinterpret_cast<const char*>(each->d.dNSName->data),
                  static_cast<std::size_t>(each->d.dNSName->length));
    }
  }
  std::array<char, 256> common{};
  ::X509_NAME_get_text_by_NID(::X509_get_subject_name(shown), NID_commonName, common.data(),
                              common.size());
  return !name.empty() ? name : common.front() != '\0' ? common.data() : "somebody without a name";
}

void let_callers_choose(const TlsContext& tls, PortTest is_open) {
  static const int place = SSL_CTX_get_ex_new_index(0, nullptr, nullptr, nullptr, forget<PortTest>);
  auto* test = new PortTest(std::move(is_open));  // the context owns it
  ::SSL_CTX_set_ex_data(tls->native_handle(), place, test);
  ::SSL_CTX_set_alpn_select_cb(tls->native_handle(), choose, test);
}

std::uint16_t chosen_port(TlsSocket& socket) {
  const unsigned char* chosen = nullptr;
  unsigned int size = 0;
  ::SSL_get0_alpn_selected(socket.native_handle(), &chosen, &size);
  return port_in({reinterpret_cast<const char*>(chosen), size});
}

void will_call(TlsSocket& socket, const std::string& host, std::uint16_t port) {
  if (port == 0) {
    ::SSL_set_tlsext_host_name(socket.native_handle(), host.c_str());
  } else {
    const std::string wanted = protocol_of(port);
    ::SSL_set_alpn_protos(socket.native_handle(),
                          reinterpret_cast<const unsigned char*>(wanted.data()),
                          static_cast<unsigned int>(wanted.size()));
  }
  socket.set_verify_callback(ssl::host_name_verification(host));
}

bool is_closed_port(const env::error_code& error) {
  return error.category() == env::asio::error::get_ssl_category() &&
         ERR_GET_REASON(static_cast<unsigned long>(error.value())) ==
             SSL_R_TLSV1_ALERT_NO_APPLICATION_PROTOCOL;
}

}  // namespace real
