#include "system/serve/commands/address.h"

#include <cstdlib>

#include "system/input/input.h"

namespace cli {

boost::asio::ip::tcp::endpoint any_address(const std::string& option, const std::string& text) {
  const std::size_t colon = text.rfind(':');
  boost::system::error_code error;
  std::string host = text.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) {
    host = host.substr(1, host.size() - 2);
  }
  const auto address =
      boost::asio::ip::make_address(host == "localhost" ? "127.0.0.1" : host, error);
  const int port = colon == std::string::npos ? 0 : std::atoi(text.c_str() + colon + 1);
  if (error || port < 1 || port > 65'535) {
    throw input::InputError(option + ": \"" + text +
                            "\" is no address with a port, such as 127.0.0.1:8080 or [::1]:8080");
  }
  return {address, static_cast<std::uint16_t>(port)};
}

boost::asio::ip::tcp::endpoint loopback_address(const std::string& option, const std::string& text,
                                                const std::string& why) {
  const boost::asio::ip::tcp::endpoint address = any_address(option, text);
  if (!address.address().is_loopback()) {
    throw input::InputError(option + ": " + text +
                            " is not an address of this machine alone, such as 127.0.0.1:8080. " +
                            why);
  }
  return address;
}

}  // namespace cli
