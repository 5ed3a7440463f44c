#include "simnet/containers/tls/terminator.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <array>

#include "simnet/containers/tls/authority.h"
#include "simnet/containers/tls/fixed_random.h"

namespace tls {
namespace {

class ServerSession final : public guests::Tunnel {
 public:
  ServerSession(SSL_CTX* context, std::uint16_t port)
      : session_(SSL_new(context), SSL_free), port_(port) {
    check(session_ != nullptr, "begin a session");
    SSL_set_bio(session_.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    SSL_set_accept_state(session_.get());
  }

  std::uint16_t peer_port() const override { return port_; }

  Output from_guest(std::string_view bytes) override {
    ERR_clear_error();
    BIO_write(SSL_get_rbio(session_.get()), bytes.data(), static_cast<int>(bytes.size()));
    Output output;
    std::array<char, SSL3_RT_MAX_PLAIN_LENGTH> plain{};
    for (std::size_t count = 0;
         SSL_read_ex(session_.get(), plain.data(), plain.size(), &count) == 1;) {
      output.to_peer.append(plain.data(), count);
    }
    const int error = SSL_get_error(session_.get(), 0);
    if (error == SSL_ERROR_ZERO_RETURN) {
      SSL_shutdown(session_.get());  // a client may wait for this answer to its close_notify
    } else if (error == SSL_ERROR_SSL) {
      const char* const reason = ERR_reason_error_string(ERR_peek_last_error());
      output.failure = std::string("TLS with the simulated server fails (") +
                       (reason == nullptr ? "no reason" : reason) +
                       "), perhaps because the client does not read its certificates from PEM";
    }
    output.to_guest = take_records();
    return output;
  }

  std::string from_peer(std::string_view bytes) override {
    std::size_t count = 0;
    SSL_write_ex(session_.get(), bytes.data(), bytes.size(), &count);
    return take_records();
  }

  std::string peer_ends() override {
    SSL_shutdown(session_.get());
    return take_records();
  }

 private:
  std::string take_records() {
    BIO* const written = SSL_get_wbio(session_.get());
    std::string records(BIO_ctrl_pending(written), '\0');
    BIO_read(written, records.data(), static_cast<int>(records.size()));
    ERR_clear_error();
    return records;
  }

  const std::unique_ptr<SSL, decltype(&SSL_free)> session_;
  const std::uint16_t port_;
};

}  // namespace

// A session ticket would have the real time in it. The lists are fixed, so that the handshake does
// not depend on this machine's version or settings of OpenSSL.
Terminator::Terminator(const std::vector<std::string>& names)
    : context_(SSL_CTX_new_ex(context_with_fixed_random(), nullptr, TLS_server_method()),
               SSL_CTX_free) {
  SSL_CTX* const it = context_.get();
  check(it != nullptr, "make a server");
  SSL_CTX_set_options(it, SSL_OP_NO_TICKET);
  SSL_CTX_set_session_cache_mode(it, SSL_SESS_CACHE_OFF);
  const Identity identity = identity_for(names);
  check(SSL_CTX_set_num_tickets(it, 0) == 1 &&
            SSL_CTX_set_min_proto_version(it, TLS1_2_VERSION) == 1 &&
            SSL_CTX_set1_groups_list(it, "X25519:P-256") == 1 &&
            SSL_CTX_set_cipher_list(it, "ECDHE-ECDSA-AES128-GCM-SHA256") == 1 &&
            SSL_CTX_set_ciphersuites(it, "TLS_AES_128_GCM_SHA256") == 1 &&
            SSL_CTX_use_certificate(it, identity.certificate.get()) == 1 &&
            SSL_CTX_use_PrivateKey(it, identity.key.get()) == 1,
        "set up a server");
}

std::unique_ptr<guests::Tunnel> Terminator::open(std::uint16_t port) const {
  return std::make_unique<ServerSession>(context_.get(), port);
}

}  // namespace tls
