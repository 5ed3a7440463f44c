// Sends PING to the host `server` every second with Boost.Redis, which reconnects by itself. Boost
// has that library since 1.84, so this file is built against other headers than the rest.
#if __has_include(<boost/redis.hpp>)
#include <boost/asio/detached.hpp>
#include <boost/redis.hpp>
#include <boost/redis/src.hpp>
#include <cstdio>
#include <functional>

int main() {
  boost::asio::io_context io;
  boost::redis::connection server(io);
  boost::redis::config config;
  config.addr.host = "server";
  server.async_run(config, {boost::redis::logger::level::disabled}, boost::asio::detached);
  boost::redis::request ping;
  ping.push("PING");
  boost::asio::steady_timer pause(io);
  std::function<void(boost::system::error_code)> ask = [&](boost::system::error_code) {
    server.async_exec(ping, boost::redis::ignore,
                      [&](boost::system::error_code error, std::size_t) {
                        std::puts(error ? "no connection" : "ok ping");
                        pause.expires_after(std::chrono::seconds(1));
                        pause.async_wait(ask);
                      });
  };
  ask({});
  io.run();
}
#endif
