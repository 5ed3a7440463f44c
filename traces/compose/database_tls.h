// Declines optional TLS between a service and its database, so that the statements are decoded.
// Debian's PostgreSQL and MySQL 8 offer TLS by default, and their clients take it unasked.
//
// PostgreSQL's client gets the answer "N" to its SSLRequest, and MySQL's greeting loses the
// capability CLIENT_SSL: both are what a server without a certificate sends. A client or server
// that insists on TLS then fails to log in. A run without faults finds those links, and they
// keep their TLS.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "simnet/calls/call.h"
#include "traces/compose/replica.h"

namespace compose {

// Each is the service that connects, and that of the database.
using TlsLinks = std::set<std::pair<std::string, std::string>>;

class DatabaseTls {
 public:
  // Ownership: both outlive it.
  DatabaseTls(const Replicas& replicas, const TlsLinks& declined)
      : replicas_(replicas), declined_(declined) {}

  // Ownership: this outlives the guest.
  void connect(guests::Program& program);

  // Those on which both sides have agreed on TLS.
  const TlsLinks& encrypted() const { return encrypted_; }
  // The declined ones on which nobody has logged in, or somebody was refused for lack of TLS.
  // `calls`: all of the run.
  TlsLinks needed(const std::vector<calls::Call>& calls) const;

 private:
  struct Declined {
    TlsLinks::value_type link;
    // True for PostgreSQL, whose client asks for TLS. MySQL offers it to everybody who connects,
    // also to a health check that never logs in.
    bool was_asked_for = false;
  };

  std::optional<guests::Opening> rewrite(simnet::Host& host, const simnet::TcpEnd& end,
                                         std::string_view bytes);
  const std::string& service_at(simnet::HostId host) const;

  const Replicas& replicas_;
  const TlsLinks& declined_;
  TlsLinks encrypted_;
  std::set<simnet::EndId> awaited_;  // that have been offered TLS, and have not answered yet
  std::map<simnet::EndId, Declined> connections_;  // by the end of the client
};

}  // namespace compose
