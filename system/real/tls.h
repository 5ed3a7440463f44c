// Certificates: of the website, and of the servers of a lottery that runs in several processes.
//
// Each server has a certificate with its name, signed by an authority that belongs to this lottery
// alone. Both sides of a connection show theirs. The caller says in the handshake which port of the
// server he wants (ALPN, RFC 7301), so that a server needs only one address.
#pragma once

#include <boost/asio/ssl/context.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>

#include "system/real/socket_stream.h"

namespace real {

using TlsContext = std::shared_ptr<env::asio::ssl::context>;

// A certificate or a key cannot be used. The text names the file.
class TlsError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// Files in the PEM format.
struct Identity {
  std::string certificate;  // with those that lead to its authority, if others need them
  std::string key;
  std::string authority = {};  // whose certificates are accepted from others; empty: none is asked
};

// Errors: TlsError.
TlsContext website_tls(const Identity& identity);
TlsContext server_tls(const Identity& identity);
// For calling the websites of others: it trusts the authorities that this machine trusts.
TlsContext visitor_tls();

// From now on new connections show the certificate that the files have now. May be called on any
// thread. Errors: TlsError, and then the old one stays. REQUIRES: it is from one of the first two.
void renew(const TlsContext& tls, const Identity& identity);

// The name in the certificate of the other side; empty: it has shown none. REQUIRES: the handshake
// is over.
std::string name_shown(TlsSocket& socket);

// Refuses callers who want a port that `is_open` does not know.
void let_callers_choose(const TlsContext& tls, std::function<bool(std::uint16_t port)> is_open);
// The port that the caller has chosen. REQUIRES: the handshake is over.
std::uint16_t chosen_port(TlsSocket& socket);

// Prepares the handshake with the server `host`, which must show a certificate with this name.
// Port 0: it is a website, and there is nothing to choose.
void will_call(TlsSocket& socket, const std::string& host, std::uint16_t port);
// Whether the handshake failed because nobody listens at the port.
bool is_closed_port(const env::error_code& error);

}  // namespace real
