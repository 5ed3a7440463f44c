// Addresses, as users give them.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <string>

namespace cli {

// "127.0.0.1:8080". `option`: for the errors. Errors: input::InputError.
boost::asio::ip::tcp::endpoint any_address(const std::string& option, const std::string& text);
// The same, but of this machine only. `why`: what would happen with another one.
boost::asio::ip::tcp::endpoint loopback_address(const std::string& option, const std::string& text,
                                                const std::string& why);

inline constexpr const char* kInTheClear =
    "Passwords would travel in the clear; use TLS (--certificate and --key), or put a proxy that "
    "speaks it in front of the lottery";

}  // namespace cli
