// Addresses that only this machine may reach.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <string>

namespace cli {

// As real::any_address(), but of this machine only. `why`: what would happen with another one.
boost::asio::ip::tcp::endpoint loopback_address(const std::string& option, const std::string& text,
                                                const std::string& why);

inline constexpr const char* kInTheClear =
    "Passwords would travel in the clear; use TLS (--certificate and --key), or put a proxy that "
    "speaks it in front of the lottery";

}  // namespace cli
