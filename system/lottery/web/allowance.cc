#include "system/lottery/web/allowance.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>

namespace lottery {
namespace {

constexpr std::string_view kMapped = "::ffff:";  // an IPv4 address, seen by a server of both kinds
constexpr std::size_t kSubscriber_bytes = 8;     // of an IPv6 address; the rest he chooses himself

std::string last_of(const std::string& list) {
  const std::size_t comma = list.rfind(',');
  const std::string last = comma == std::string::npos ? list : list.substr(comma + 1);
  return last.substr(std::min(last.find_first_not_of(' '), last.size()));
}

bool is_this_machine(const std::string& address) {
  return address.starts_with("127.") || address == "::1";
}

std::string without_mapping(const std::string& address) {
  const bool mapped =
      address.starts_with(kMapped) && address.find('.', kMapped.size()) != std::string::npos;
  return mapped ? address.substr(kMapped.size()) : address;
}

// Empty: it is no address.
std::string subscriber(const std::string& address) {
  std::array<unsigned char, 16> bytes{};
  if (::inet_pton(AF_INET, address.c_str(), bytes.data()) == 1) {
    return address;
  }
  if (::inet_pton(AF_INET6, address.c_str(), bytes.data()) != 1) {
    return {};
  }
  std::fill(bytes.begin() + kSubscriber_bytes, bytes.end(), 0);
  std::array<char, INET6_ADDRSTRLEN> text{};
  return ::inet_ntop(AF_INET6, bytes.data(), text.data(), text.size());
}

}  // namespace

std::string visitor_address(const rpc::HttpRequest& request,
                            const std::vector<std::string>& proxies) {
  std::string address = without_mapping(request.peer);
  if (is_this_machine(address) || std::ranges::count(proxies, address) != 0) {
    address = without_mapping(last_of(request.header("x-forwarded-for")));
  }
  return is_this_machine(address) ? std::string() : subscriber(address);
}

bool Allowance::take(const std::string& address, env::Instant now) {
  if (address.empty()) {
    return true;
  }
  if (used_.size() >= kAddresses) {
    std::erase_if(used_, [now](const auto& entry) { return now >= entry.second.until; });
  }
  if (used_.size() >= kAddresses && !used_.contains(address)) {
    return true;
  }
  Used& used = used_[address];
  if (now >= used.until) {
    used = {0, now + per_};
  }
  return ++used.count <= most_;
}

}  // namespace lottery
