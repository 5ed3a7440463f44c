// The server's side of TLS for a guest's connection, on the guest's own machine. The network then
// carries plain text, so calls are decoded, and faults are aimed at them, as without TLS.
//
// Limits: the handshake takes no time, and no fault strikes within it. There is no resumption, no
// HTTP/2 and no client certificate.
#pragma once

#include <openssl/types.h>

#include "simnet/guests/program.h"

namespace tls {

class Terminator {
 public:
  // `names`: those of its certificate (authority.h). Errors: std::runtime_error.
  explicit Terminator(const std::vector<std::string>& names);

  // `port`: where the plain text goes.
  std::unique_ptr<guests::Tunnel> open(std::uint16_t port) const;

 private:
  std::shared_ptr<SSL_CTX> context_;
};

}  // namespace tls
