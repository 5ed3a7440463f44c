// How the services of this process reach each other, and how other processes reach them.
//
// Services name each other by host and port, as in the simulation. Two services of one process are
// joined by a pair of sockets that nobody else can open. Other processes reach a port that was
// published at an address, or all ports of a host whose gate is open: the gate speaks TLS and lets
// in only who shows a certificate of the same lottery (tls.h).
//
// Concurrency: listen() and connect() may be called on the threads of different services.
// Everything else comes before these threads start.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <utility>

#include "system/env/env.h"
#include "system/real/door.h"
#include "system/real/entrance.h"
#include "system/real/hatch.h"

namespace real {

// Where a host of another process is: a name or an IP address, and a TCP port.
struct Place {
  std::string host;
  std::uint16_t port = 0;
};

class Network {
 public:
  Network() = default;
  ~Network();
  Network(const Network&) = delete;
  Network& operator=(const Network&) = delete;

  // The host is part of this process.
  void add_host(std::string name) { hosts_.insert(std::move(name)); }
  // Other processes reach this port of a host of this process at the address. Takes effect when the
  // service listens.
  void publish(const env::Endpoint& port, EntranceOptions entrance);
  // A port of a host that is part of another process, without TLS.
  void add_remote(const env::Endpoint& port, const Address& address);

  // A website of somebody else, which speaks TLS. Services name it by its host and port.
  void add_website(const Place& place) { websites_.insert({place.host, place.port}); }

  // From now on, whoever may open the file `path` reaches this port of a host of this process.
  // Errors: those of the system.
  env::error_code open_hatch(const env::asio::any_io_executor& executor, const env::Endpoint& port,
                             const std::string& path);
  // A port of a host of another process on this machine, with an open hatch.
  void add_remote_hatch(const env::Endpoint& port, std::string path) {
    hatches_far_[{port.host, port.port}] = std::move(path);
  }

  // From now on, other processes reach all ports of this host of this process at `address`.
  // `permits`: whether the owner of a certificate may use a port; empty: all may. Errors:
  // address_in_use and others of the system.
  using Permits = std::function<bool(const std::string& caller, std::uint16_t port)>;
  env::error_code open_gate(const env::asio::any_io_executor& executor, const std::string& host,
                            const Address& address, const TlsContext& tls, Permits permits = {});
  // A host of this process shows this certificate when it calls others.
  void identify(const std::string& host, const TlsContext& tls) { identities_[host] = tls; }
  // A host of another process, with an open gate.
  void add_remote_host(const std::string& host, Place gate) { gates_far_[host] = std::move(gate); }

  // Errors: address_in_use, also when another process has taken the published address.
  env::Result<std::unique_ptr<env::Listener>> listen(const env::asio::any_io_executor& executor,
                                                     const env::Endpoint& port);
  // `from`: the host that calls. Errors: connection_refused, host_not_found, timed_out, and those
  // of the system and of TLS.
  env::awaitable<env::Result<env::Stream>> connect(env::asio::any_io_executor executor,
                                                   std::string from, env::Endpoint to,
                                                   env::Duration timeout);

 private:
  class DoorListener;
  using Port = std::pair<std::string, std::uint16_t>;

  // Null when nobody listens there.
  std::shared_ptr<Door> door_at(const Port& port) const;
  env::Result<std::unique_ptr<env::StreamBackend>> join(const env::asio::any_io_executor& executor,
                                                        const Port& port);

  std::set<std::string, std::less<>> hosts_;
  std::map<Port, EntranceOptions> published_;
  std::map<Port, Address> remote_;
  mutable std::mutex mutex_;                   // guards doors_
  std::map<Port, std::weak_ptr<Door>> doors_;  // where somebody listens, or has listened
  std::map<std::string, TlsContext> identities_;
  std::map<std::string, Place> gates_far_;
  std::vector<std::shared_ptr<Entrance>> gates_;
  std::set<Port> websites_;
  std::map<Port, std::string> hatches_far_;
  std::vector<std::shared_ptr<Hatch>> hatches_;
};

}  // namespace real
