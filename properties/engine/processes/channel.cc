#include "properties/engine/processes/channel.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <system_error>

#include "simnet/guests/real_state.h"

namespace traces {
namespace {

// Some bytes, and room for one descriptor (cmsg(3)).
struct Parcel {
  Parcel(const char* data, std::size_t size) : bytes{const_cast<char*>(data), size} {
    header.msg_iov = &bytes;
    header.msg_iovlen = 1;
    header.msg_control = control.data();
    header.msg_controllen = control.size();
  }

  iovec bytes;
  alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(int))> control{};
  msghdr header{};
};

bool fill(int socket, char* into, std::size_t size, int& passed) {
  while (size > 0) {
    Parcel parcel(into, size);
    const ssize_t got = recvmsg(socket, &parcel.header, MSG_CMSG_CLOEXEC);
    if (got < 0 && errno == EINTR) {
      continue;
    }
    if (got <= 0) {
      return false;
    }
    if (const cmsghdr* rights = CMSG_FIRSTHDR(&parcel.header)) {
      std::memcpy(&passed, CMSG_DATA(rights), sizeof passed);
    }
    into += got;
    size -= static_cast<std::size_t>(got);
  }
  return true;
}

}  // namespace

Channel::~Channel() {
  if (socket_ >= 0) {
    guests::real_descriptors().erase(socket_);
    close(socket_);
  }
}

std::pair<Channel, Channel> Channel::make() {
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    throw std::system_error(errno, std::generic_category(), "a pair of sockets cannot be made");
  }
  return {Channel(ends[0]), Channel(ends[1])};
}

void Channel::send(std::string_view message, const Channel* end) const {
  const std::uint64_t size = message.size();
  const std::string frame = std::string(reinterpret_cast<const char*>(&size), sizeof size) +=
      message;
  for (std::size_t done = 0; done < frame.size();) {
    Parcel parcel(frame.data() + done, frame.size() - done);
    if (end != nullptr && done == 0) {
      cmsghdr* const rights = CMSG_FIRSTHDR(&parcel.header);
      rights->cmsg_len = CMSG_LEN(sizeof(int));
      rights->cmsg_level = SOL_SOCKET;
      rights->cmsg_type = SCM_RIGHTS;
      std::memcpy(CMSG_DATA(rights), &end->socket_, sizeof(int));
    } else {
      parcel.header.msg_controllen = 0;
    }
    const ssize_t sent = sendmsg(socket_, &parcel.header, MSG_NOSIGNAL);
    if (sent < 0 && errno != EINTR) {
      return;
    }
    done += sent < 0 ? 0 : static_cast<std::size_t>(sent);
  }
}

std::optional<std::string> Channel::receive(Channel* end) const {
  std::uint64_t size = 0;
  int passed = -1;
  const bool has_size = fill(socket_, reinterpret_cast<char*>(&size), sizeof size, passed);
  Channel came_along(passed);
  if (end != nullptr) {
    *end = std::move(came_along);
  }
  std::string message(has_size ? size : 0, '\0');
  if (!has_size || !fill(socket_, message.data(), message.size(), passed)) {
    return std::nullopt;
  }
  return message;
}

void Channel::hang_up() const { shutdown(socket_, SHUT_RDWR); }

void Channel::keep_in_workers() {
  *this = Channel(fcntl(socket_, F_DUPFD_CLOEXEC, guests::kLastReservedDescriptor + 1));
  if (socket_ >= 0) {
    guests::real_descriptors().insert(socket_);
  }
}

}  // namespace traces
