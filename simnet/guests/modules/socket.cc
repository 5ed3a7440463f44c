#include "simnet/guests/modules/socket.h"

#include <netinet/in.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

namespace guests {

int Socket::set_option(int level, int name, const void* value, std::size_t size) {
  // A group to listen to, or a time after which a call should fail: there is no such thing, and
  // whoever asks would wait in vain.
  if ((level == IPPROTO_IP && name == IP_ADD_MEMBERSHIP) ||
      (level == SOL_SOCKET && (name == SO_RCVTIMEO || name == SO_SNDTIMEO))) {
    return -ENOPROTOOPT;
  }
  const char* bytes = static_cast<const char*>(value);
  options_[{level, name}].assign(bytes, bytes + size);
  return 0;
}

int Socket::get_option(int level, int name, void* value, socklen_t& size) {
  int number = 0;
  if (level == SOL_SOCKET && name == SO_ERROR) {
    number = take_error();
  } else if (level == SOL_SOCKET && name == SO_TYPE) {
    number = type_;
  } else if (const auto found = options_.find({level, name}); found != options_.end()) {
    size = std::min(size, static_cast<socklen_t>(found->second.size()));
    std::memcpy(value, found->second.data(), size);
    return 0;
  }
  size = std::min(size, static_cast<socklen_t>(sizeof number));
  std::memcpy(value, &number, size);
  return 0;
}

}  // namespace guests
