// The website speaks plain HTTP on loopback only, and `drawproof load` calls nothing else. A relay
// on each of the two machines joins them, like the proxy in front of a real lottery.
#pragma once

#include "simnet/host.h"

namespace release {

// Runs `program`, and passes what arrives at `port` on to `to`.
simnet::Host::Program with_relay(simnet::Host::Program program, std::uint16_t port,
                                 const boost::asio::ip::tcp::endpoint& to);

}  // namespace release
