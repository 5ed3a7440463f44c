// Lets the services of a project reach its banks, and the services that stand in for outside hosts,
// with TLS on port 443, and trust their certificates. No real file is changed: guests see the
// authority appended to each bundle of certificates.
#pragma once

#include "simnet/containers/tls/terminator.h"
#include "traces/compose/project/project.h"

namespace compose {

class TlsAccess {
 public:
  // Ownership: `host` outlives it. REQUIRES: the service is a bank, or has an outside name.
  void add(const Service& service, simnet::Host& host);
  // No effect if nothing was added. Ownership: this outlives the guest.
  void connect(guests::Program& program);

 private:
  struct Server {
    simnet::Host& host;
    tls::Terminator terminator;
    std::optional<std::uint16_t> named_port;
    std::set<std::uint16_t> seen_ports = {};  // at which it has listened
  };

  std::unique_ptr<guests::Tunnel> tunnel_to(simnet::HostId peer, std::uint16_t port);

  std::map<simnet::HostId, Server> servers_;
};

}  // namespace compose
