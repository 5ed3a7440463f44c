// Takes the connections of other processes at one address, with or without TLS, and hands them on.
// It takes a limited number at a time, in all and from each address, so that nobody can use up the
// process's file descriptors. A caller who does not finish the handshake in time is sent away.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "system/env/stream.h"
#include "system/real/tls.h"

namespace real {

using Address = env::asio::ip::tcp::endpoint;

struct EntranceOptions {
  Address address;
  // A socket that listens at `address` already, and now belongs to the entrance; -1: it opens one.
  int socket = -1;
  TlsContext tls = {};              // null: plain TCP
  std::size_t guests_max = 50'000;  // connections at a time
  // From one address, unless it is this machine's own: a proxy or a test has many users.
  std::size_t guests_each = 256;
  std::vector<env::asio::ip::address> proxies = {};  // on other machines
};

class Entrance : public std::enable_shared_from_this<Entrance> {
 public:
  // `port`: what the caller has chosen (tls.h); 0 without a choice.
  using Deliver =
      std::function<void(std::unique_ptr<env::StreamBackend> stream, std::uint16_t port)>;

  // `has_room`: while it says no, callers have to wait.
  Entrance(env::asio::any_io_executor executor, EntranceOptions options,
           std::function<bool()> has_room, Deliver deliver);

  // Errors: those of the system, such as address_in_use.
  env::error_code open();
  // Neither function is called afterwards.
  void close();

 private:
  struct Guest;
  using Socket = env::asio::ip::tcp::socket;

  void take_next();
  void rest();
  // Counts the guest until the returned object is gone. Null: there are too many already.
  std::shared_ptr<void> admit(const Socket& socket);
  void greet(Socket socket, std::shared_ptr<void> visit);

  const EntranceOptions options_;
  const std::function<bool()> has_room_;
  const Deliver deliver_;
  env::asio::ip::tcp::acceptor acceptor_;
  env::asio::steady_timer room_;
  std::map<env::asio::ip::address, std::size_t> guests_;  // by where they come from
  std::size_t all_guests_ = 0;
  bool open_ = false;
};

}  // namespace real
