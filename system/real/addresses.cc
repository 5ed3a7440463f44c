#include "system/real/addresses.h"

#include <boost/asio/io_context.hpp>
#include <charconv>
#include <cstdlib>

#include "system/input/input.h"
#include "system/input/plain_word.h"

namespace real {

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

std::string Url::origin() const {
  return (is_secure ? "https://" : "http://") + place.host +
         (place.port == (is_secure ? 443 : 80) ? "" : ":" + std::to_string(place.port));
}

bool Url::is_loopback() const {
  env::error_code error;
  return place.host == "localhost" ||
         (env::asio::ip::make_address(place.host, error).is_loopback() && !error);
}

Url url_of(const std::string& option, const std::string& text) {
  Url url;
  url.is_secure = text.starts_with("https://");
  const std::string rest = text.substr(std::min<std::size_t>(url.is_secure ? 8 : 7, text.size()));
  const std::string authority = rest.substr(0, rest.find('/'));
  url.path = rest.substr(authority.size());
  url.place = {authority.substr(0, authority.find(':')),
               static_cast<std::uint16_t>(url.is_secure ? 443 : 80)};
  bool has_port = true;
  if (url.place.host != authority) {
    const char* const end = authority.data() + authority.size();
    const auto [last, error] =
        std::from_chars(authority.data() + url.place.host.size() + 1, end, url.place.port);
    has_port = error == std::errc() && last == end && url.place.port != 0;
  }
  if ((!url.is_secure && !text.starts_with("http://")) || url.place.host.empty() || !has_port ||
      !input::is_plain_word(url.place.host, ".-_") ||
      !input::is_plain_word(url.path, "/.-_~%?=&:+")) {
    throw input::InputError(
        option +
        ": expected an address such as https://example.com or http://127.0.0.1:12111, got \"" +
        text + "\"");
  }
  return url;
}

void make_known(const Url& url, Network& network) {
  if (url.is_secure) {
    network.add_website(url.place);
    return;
  }
  env::error_code error;
  auto address = env::asio::ip::make_address(
      url.place.host == "localhost" ? "127.0.0.1" : url.place.host, error);
  if (error) {
    env::asio::io_context io;
    const auto found = env::asio::ip::tcp::resolver(io).resolve(
        url.place.host, std::to_string(url.place.port), error);
    if (error || found.empty()) {
      throw input::InputError(url.origin() + ": nobody knows this host: " + error.message());
    }
    address = found.begin()->endpoint().address();
  }
  network.add_remote({url.place.host, url.place.port}, {address, url.place.port});
}

}  // namespace real
