// Addresses, as users give them.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <string>

#include "system/real/network.h"

namespace real {

// "127.0.0.1:8080". `option`: for the errors. Errors: input::InputError.
boost::asio::ip::tcp::endpoint any_address(const std::string& option, const std::string& text);

// An address such as https://api.stripe.com or http://127.0.0.1:12111/hook.
struct Url {
  bool is_secure = false;
  Place place;
  std::string path;  // empty, or from its first slash on

  std::string origin() const;
  bool is_loopback() const;
};

// `option`: for errors. Errors: input::InputError.
Url url_of(const std::string& option, const std::string& text);
// Lets the services of this process call it by its host and port. Errors: input::InputError
// when it is without TLS and its host is unknown.
void make_known(const Url& url, Network& network);

}  // namespace real
