#include "simnet/guests/kernel/net/internet_socket.h"

namespace guests::kernel {

InternetSocket::Place InternetSocket::place_in(const std::string& address) const {
  require(address.size() >= sizeof(sockaddr_in), EINVAL);
  const auto four = unpacked<sockaddr_in>(address);
  if (family_ == AF_INET || (type_ == SOCK_DGRAM && four.sin_family == AF_INET)) {
    require(
        four.sin_family == AF_INET || (four.sin_family == AF_UNSPEC && four.sin_addr.s_addr == 0),
        EAFNOSUPPORT);
    return {ntohl(four.sin_addr.s_addr), ntohs(four.sin_port)};
  }
  const auto six = unpacked<sockaddr_in6>(address);
  require(six.sin6_family == AF_INET6, EAFNOSUPPORT);
  require(IN6_IS_ADDR_UNSPECIFIED(&six.sin6_addr) ||
              (IN6_IS_ADDR_V4MAPPED(&six.sin6_addr) && !hears_nobody()),
          EADDRNOTAVAIL);
  return {ntohl(six.sin6_addr.s6_addr32[3]), ntohs(six.sin6_port)};
}

InternetSocket::Place InternetSocket::target_in(const std::string& address) const {
  const Place place = place_in(address);
  require(place.address != 0 || unpacked<sa_family_t>(address) == AF_INET, EADDRNOTAVAIL);
  require(!hears_nobody(), ENETUNREACH);
  return {place.address == 0 ? INADDR_LOOPBACK : place.address, place.port};
}

std::string InternetSocket::written(Place place) const {
  if (family_ == AF_INET) {
    return packed(sockaddr_in{AF_INET, htons(place.port), {htonl(place.address)}, {}});
  }
  sockaddr_in6 six{AF_INET6, htons(place.port), 0, {}, 0};
  six.sin6_addr.s6_addr32[2] = place.address == 0 ? 0 : htonl(0xffff);
  six.sin6_addr.s6_addr32[3] = htonl(place.address);
  return packed(six);
}

bool InternetSocket::is_taken(Place place) const {
  const auto& lingering = host().tcp().lingering();
  const auto closed = lingering.find(place.port);
  if (type_ == SOCK_STREAM && !hears_nobody() && closed != lingering.end() &&
      kernel_.machine.now() < (reuses() ? closed->second.exclusive_until : closed->second.until)) {
    return true;
  }
  return std::ranges::any_of(kernel_.sockets, [&](const Socket* socket) {
    const auto* other = dynamic_cast<const InternetSocket*>(socket);
    if (other == nullptr || other == this || other->type_ != type_ ||
        other->local_.port != place.port) {
      return false;
    }
    const bool apart = (family_ != other->family_ && (hears_nobody() || other->hears_nobody())) ||
                       (place.address != 0 && other->local_.address != 0 &&
                        place.address != other->local_.address);
    const bool share =
        (reuses() && other->reuses() && !other->listens_) ||
        (option(SOL_SOCKET, SO_REUSEPORT) != 0 && other->option(SOL_SOCKET, SO_REUSEPORT) != 0);
    return !apart && !share;
  });
}

void InternetSocket::bind(const std::string& address) {
  const Place place = place_in(address);
  require(local_.port == 0, EINVAL);
  require(is_own_address(host(), boost::asio::ip::address_v4(place.address)), EADDRNOTAVAIL);
  require(place.port == 0 || !is_taken(place), EADDRINUSE);
  local_ = place;
  choose_port();
}

void InternetSocket::choose_port() {
  for (int tries = 0; local_.port == 0; ++tries) {
    require(tries < UINT16_MAX, EADDRNOTAVAIL);
    const std::uint16_t port = host().tcp().ephemeral_port();
    local_.port = is_taken({local_.address, port}) ? 0 : port;
  }
}

void InternetSocket::choose_address(Place to) {
  if (local_.address == 0) {
    local_.address = to.loopback() ? INADDR_LOOPBACK : host().address().to_uint();
  }
}

}  // namespace guests::kernel
