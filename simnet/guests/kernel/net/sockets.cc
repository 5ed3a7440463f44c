#include "simnet/guests/kernel/net/sockets.h"

#include <netinet/in.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <array>

#include "simnet/guests/kernel/kernel.h"

namespace guests::kernel {
namespace {

// Whether Linux 6.1 has an option of this number. Those of IP are not told apart.
bool is_known_option(int level, int name) {
  constexpr int kLastOfSockets = 75;
  constexpr int kLastOfTcp = 37;
  constexpr int kNoneOfTcp = 15;
  switch (level) {
    case SOL_SOCKET:
      return name > 0 && name <= kLastOfSockets;
    case IPPROTO_TCP:
      return name > 0 && name <= kLastOfTcp && name != kNoneOfTcp;
    case IPPROTO_IP:
    case IPPROTO_IPV6:
    case IPPROTO_UDP:
      return name > 0 && name < 128;
    default:
      return false;
  }
}

bool is_read_only_option(int level, int name) {
  constexpr std::array kOfSockets{SO_TYPE,       SO_ERROR,    SO_PROTOCOL, SO_DOMAIN,
                                  SO_ACCEPTCONN, SO_SNDLOWAT, SO_PEERCRED};
  return level == SOL_SOCKET ? std::ranges::count(kOfSockets, name) != 0
                             : level == IPPROTO_TCP && name == TCP_INFO;
}

// As tcp(7) and ip(7) give the ranges.
bool is_in_range(int level, int name, int value) {
  struct Range {
    int level;
    int name;
    int low;
    int high;
  };
  constexpr std::array<Range, 6> kRanges{{{IPPROTO_TCP, TCP_KEEPIDLE, 1, 32'767},
                                          {IPPROTO_TCP, TCP_KEEPINTVL, 1, 32'767},
                                          {IPPROTO_TCP, TCP_KEEPCNT, 1, 127},
                                          {IPPROTO_TCP, TCP_SYNCNT, 1, 127},
                                          {IPPROTO_TCP, TCP_USER_TIMEOUT, 0, INT32_MAX},
                                          {IPPROTO_IP, IP_TTL, -1, 255}}};
  return std::ranges::none_of(kRanges, [&](const Range& it) {
    return it.level == level && it.name == name && (value < it.low || value > it.high);
  });
}

}  // namespace

void Inbox::add(std::span<const char> bytes, std::string sender, PassedFiles files) {
  messages_.push_back({{bytes.data(), bytes.size()}, std::move(sender), std::move(files)});
  bytes_ += bytes.size();
}

long Inbox::read(Transfer& into, bool as_stream) {
  if (empty()) {
    return -EAGAIN;
  }
  while (as_stream && messages_.size() > 1 && first_bytes() < into.bytes.size() &&
         messages_[0].files.empty()) {
    messages_[1].bytes = std::move(messages_[0].bytes) + messages_[1].bytes;
    messages_.pop_front();
  }
  Message& first = messages_.front();
  const std::size_t got = first.bytes.copy(into.bytes.data(), into.bytes.size());
  into.address = first.sender;
  into.cut_off = as_stream ? 0 : first.bytes.size() - got;
  into.files.insert(into.files.end(), first.files.begin(), first.files.end());
  if ((into.flags & MSG_PEEK) == 0) {
    first.files.clear();
    bytes_ -= got + into.cut_off;
    if (first.bytes.erase(0, got + into.cut_off).empty()) {
      messages_.pop_front();
    }
  }
  return static_cast<long>(got);
}

void Inbox::take_files(PassedFiles& into) {
  for (Message& message : messages_) {
    std::ranges::move(std::exchange(message.files, {}), std::back_inserter(into));
  }
}

Socket::Socket(Kernel& kernel, int family, int type)
    : kernel_(kernel), family_(family), type_(type), number_(++kernel.inodes_made) {
  kernel.sockets.push_back(this);
}

Socket::~Socket() { std::erase(kernel_.sockets, this); }

void drop_passed_files(Kernel& kernel) {
  PassedFiles files;
  for (Socket* const socket : kernel.sockets) {
    socket->take_passed_files(files);
  }
}

void Socket::set_option(int level, int name, const std::string& value) {
  const auto is = [&](int its_level, int its_name) {
    return level == its_level && name == its_name;
  };
  require(level != IPPROTO_TCP || (family_ != AF_UNIX && type_ == SOCK_STREAM),
          family_ == AF_UNIX ? EOPNOTSUPP : ENOPROTOOPT);
  require(level != IPPROTO_IPV6 || family_ == AF_INET6, ENOPROTOOPT);
  require(level == IPPROTO_IP || value.size() >= sizeof(int), EINVAL);
  // As on a machine whose network has no multicast.
  require(!is(IPPROTO_IP, IP_ADD_MEMBERSHIP) && !is(IPPROTO_IPV6, IPV6_ADD_MEMBERSHIP), ENODEV);
  require(!is(IPPROTO_TCP, TCP_ULP), ENOENT);
  require(is_known_option(level, name) && !is_read_only_option(level, name), ENOPROTOOPT);
  if (is(SOL_SOCKET, SO_RCVTIMEO) || is(SOL_SOCKET, SO_SNDTIMEO)) {
    require(value.size() >= sizeof(timeval), EINVAL);
    require(static_cast<unsigned long>(unpacked<timeval>(value).tv_usec) < 1'000'000, EDOM);
  }
  const int number = unpacked<int>(value);
  require(is_in_range(level, name, number), EINVAL);
  if ((is(SOL_SOCKET, SO_RCVLOWAT) && number > 1) ||
      (number != 0 && (is(SOL_SOCKET, SO_TIMESTAMP) || is(SOL_SOCKET, SO_PASSCRED) ||
                       is(IPPROTO_IP, IP_PKTINFO) || is(IPPROTO_IPV6, IPV6_RECVPKTINFO)))) {
    throw Refusal{"with SO_RCVLOWAT, SO_TIMESTAMP, SO_PASSCRED or IP_PKTINFO"};
  }
  const bool is_buffer = is(SOL_SOCKET, SO_SNDBUF) || is(SOL_SOCKET, SO_RCVBUF);
  options_[{level, name}] = is_buffer ? packed(2 * std::clamp(number, 2304, kSocketBuffer)) : value;
  options_changed();
}

std::string Socket::get_option(int level, int name) {
  if (const auto found = options_.find({level, name}); found != options_.end()) {
    return found->second;
  }
  switch (level == SOL_SOCKET ? name : 0) {
    case SO_ERROR:
      return packed(take_error());
    case SO_TYPE:
      return packed(type_);
    case SO_PROTOCOL:
      return packed<int>(family_ == AF_UNIX || family_ == AF_NETLINK ? 0
                         : type_ == SOCK_STREAM                      ? IPPROTO_TCP
                                                                     : IPPROTO_UDP);
    case SO_DOMAIN:
      return packed(family_);
    case SO_ACCEPTCONN:
      return packed(listens_ ? 1 : 0);
    case SO_SNDBUF:
    case SO_RCVBUF:
      return packed(kSocketBuffer);
    case SO_LINGER:
      return packed(linger{});
    case SO_RCVTIMEO:
    case SO_SNDTIMEO:
      return packed(timeval{});
    case SO_PEERCRED:
      return packed(peer_credentials_);
    default:
      require(is_known_option(level, name), is_known_option(level, 1) ? ENOPROTOOPT : EOPNOTSUPP);
      if (level == IPPROTO_TCP && name == TCP_INFO) {
        constexpr std::size_t kOfLinux_bytes = 232;  // it has more members than the C library knows
        const std::optional<tcp_info> information = tcp_information();
        require(information.has_value(), EOPNOTSUPP);
        return packed(*information).append(kOfLinux_bytes - sizeof(tcp_info), '\0');
      }
      return level == IPPROTO_IP && name == IP_OPTIONS ? "" : packed(0);
  }
}

struct stat Socket::status() {
  struct stat status = status_of(S_IFSOCK | 0777);
  status.st_ino = number_;
  return status;
}

Duration Socket::timeout(Events event) const {
  return length_of(option<timeval>(SOL_SOCKET, event == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO));
}

std::shared_ptr<Socket> socket_at(Process& process, int number) {
  const std::shared_ptr<OpenFile>& file = process.descriptors.at(number).file;
  require(dynamic_cast<Socket*>(file.get()) != nullptr, ENOTSOCK);
  return std::static_pointer_cast<Socket>(file);
}

std::string copy_in(Process& process, Address from, socklen_t size) {
  return process.memory->read(from, from == 0 ? 0 : size);
}

void copy_out(Process& process, const std::string& bytes, Address into, socklen_t* size) {
  if (into != 0 && size != nullptr) {
    process.memory->write(into, bytes.substr(0, *size));
    *size = static_cast<socklen_t>(bytes.size());
  }
}

}  // namespace guests::kernel
