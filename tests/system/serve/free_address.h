// An address of this machine that nobody uses.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

namespace serve {

inline boost::asio::ip::tcp::endpoint free_address() {
  namespace ip = boost::asio::ip;
  boost::asio::io_context io;
  ip::tcp::acceptor acceptor(io, {ip::address_v4::loopback(), std::uint16_t{0}});
  return acceptor.local_endpoint();
}

}  // namespace serve
