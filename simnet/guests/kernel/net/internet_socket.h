// What sockets of TCP and UDP share: addresses and ports. Hosts have no address of IPv6, like Linux
// with disable_ipv6=1. So a socket of IPv6 can be bound to `::`, and reaches those of IPv4.
#pragma once

#include "simnet/guests/kernel/kernel.h"
#include "simnet/guests/kernel/net/sockets.h"
#include "simnet/host.h"

namespace guests::kernel {

class InternetSocket : public Socket, public simnet::PortWatcher {
 public:
  using Socket::Socket;
  void bind(const std::string& address) override;
  std::string local() override { return written(local_); }

 protected:
  using Place = simnet::Ipv4Endpoint;

  template <class Protocol>
  static typename Protocol::endpoint endpoint(Place place) {
    return {boost::asio::ip::address_v4(place.address), place.port};
  }
  simnet::Host& host() const { return kernel_.machine.host(); }
  Place place_in(const std::string& address) const;
  Place target_in(const std::string& address) const;
  std::string written(Place place) const;
  // Chooses a port if it has none, and for `to` an address.
  void choose_port();
  void choose_address(Place to);
  bool reuses() const {
    return option(SOL_SOCKET, SO_REUSEADDR) != 0 || option(SOL_SOCKET, SO_REUSEPORT) != 0;
  }
  bool hears_nobody() const { return option(IPPROTO_IPV6, IPV6_V6ONLY) != 0; }
  bool is_taken(Place place) const;

  Place local_;
};

}  // namespace guests::kernel
