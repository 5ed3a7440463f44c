#include "tests/e2e/release/relay.h"

#include "simnet/net.h"

namespace release {
namespace {

namespace net = simnet::net;
using net::ip::tcp;
using SocketPtr = std::shared_ptr<tcp::socket>;

net::awaitable<void> pass_on(SocketPtr from, SocketPtr to) {
  std::array<char, 4096> bytes{};
  try {
    for (;;) {
      const std::size_t got =
          co_await from->async_read_some(net::buffer(bytes), net::use_awaitable);
      co_await net::async_write(*to, net::buffer(bytes, got), net::use_awaitable);
    }
  } catch (const boost::system::system_error&) {
    to->close();
  }
}

net::awaitable<void> join(SocketPtr caller, tcp::endpoint to) {
  const auto called = std::make_shared<tcp::socket>(caller->get_executor());
  co_await called->async_connect(to, net::use_awaitable);
  net::co_spawn(caller->get_executor(), pass_on(caller, called), net::detached);
  net::co_spawn(caller->get_executor(), pass_on(called, caller), net::detached);
}

net::awaitable<void> relay(simnet::Host* host, std::uint16_t port, tcp::endpoint to) {
  tcp::acceptor acceptor(host->executor(), {tcp::v4(), port});
  for (;;) {
    tcp::socket caller = co_await acceptor.async_accept(net::use_awaitable);
    net::co_spawn(host->executor(), join(std::make_shared<tcp::socket>(std::move(caller)), to),
                  [](const std::exception_ptr&) {});
  }
}

}  // namespace

simnet::Host::Program with_relay(simnet::Host::Program program, std::uint16_t port,
                                 const boost::asio::ip::tcp::endpoint& to) {
  return [program = std::move(program), port, to](simnet::Host& host) {
    net::co_spawn(host.executor(), relay(&host, port, to), net::detached);
    return program(host);
  };
}

}  // namespace release
