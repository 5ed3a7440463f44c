#include "system/serve/commands/address.h"

#include "system/input/input.h"
#include "system/real/addresses.h"

namespace cli {

boost::asio::ip::tcp::endpoint loopback_address(const std::string& option, const std::string& text,
                                                const std::string& why) {
  const boost::asio::ip::tcp::endpoint address = real::any_address(option, text);
  if (!address.address().is_loopback()) {
    throw input::InputError(option + ": " + text +
                            " is not an address of this machine alone, such as 127.0.0.1:8080. " +
                            why);
  }
  return address;
}

}  // namespace cli
