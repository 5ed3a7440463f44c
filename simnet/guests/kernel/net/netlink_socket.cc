// A socket of rtnetlink(7), through which getifaddrs(3) and `ip` list interfaces, addresses and
// routes. None of them ever changes, so there are no notifications, and changes are refused.
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <netinet/in.h>

#include "simnet/guests/kernel/kernel.h"
#include "simnet/guests/kernel/net/interfaces.h"
#include "simnet/guests/kernel/net/sockets.h"

namespace guests::kernel {
namespace {

std::string padded(std::string bytes) {
  bytes.resize(NLMSG_ALIGN(bytes.size()));
  return bytes;
}

std::string attribute(std::uint16_t type, const std::string& value) {
  return padded(packed(rtattr{static_cast<std::uint16_t>(RTA_LENGTH(value.size())), type}) + value);
}

std::string link_body(const Interface& it) {
  constexpr std::uint8_t kOperationalUp = 6;  // RFC 2863
  return packed(ifinfomsg{AF_UNSPEC, 0, it.type, it.index, it.flags, 0}) +
         attribute(IFLA_IFNAME, it.name + '\0') + attribute(IFLA_TXQLEN, packed(0)) +
         attribute(IFLA_OPERSTATE, packed(kOperationalUp)) + attribute(IFLA_MTU, packed(it.mtu)) +
         attribute(IFLA_ADDRESS, it.hardware_address);
}

std::string address_body(const Interface& it) {
  const std::uint8_t scope = (it.flags & IFF_LOOPBACK) != 0 ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
  const std::string address = packed(htonl(it.address));
  return packed(ifaddrmsg{AF_INET, Interface::kPrefix_bits, IFA_F_PERMANENT, scope,
                          static_cast<unsigned>(it.index)}) +
         attribute(IFA_ADDRESS, address) + attribute(IFA_LOCAL, address) +
         attribute(IFA_LABEL, it.name + '\0');
}

std::string route_body(const Interface& it) {
  return packed(rtmsg{AF_INET, Interface::kPrefix_bits, 0, 0, RT_TABLE_MAIN, RTPROT_KERNEL,
                      RT_SCOPE_LINK, RTN_UNICAST, 0}) +
         attribute(RTA_DST, packed(htonl(it.address & Interface::kMask))) +
         attribute(RTA_PREFSRC, packed(htonl(it.address))) + attribute(RTA_OIF, packed(it.index));
}

class NetlinkSocket final : public Socket {
 public:
  NetlinkSocket(Kernel& kernel, int type) : Socket(kernel, AF_NETLINK, type) {}

  Events ready() override { return POLLOUT | (answers_.empty() ? 0 : POLLIN); }
  long read(Transfer& into) override { return answers_.read(into, false); }
  std::size_t available() override { return answers_.first_bytes(); }

  long write(Transfer& from) override {
    choose_port();
    for (std::string_view rest(from.bytes.data(), from.bytes.size());
         rest.size() >= sizeof(nlmsghdr);) {
      const auto request = unpacked<nlmsghdr>(rest);
      if (request.nlmsg_len < sizeof request || request.nlmsg_len > rest.size()) {
        break;
      }
      answer(request, rest.substr(sizeof request, request.nlmsg_len - sizeof request));
      rest.remove_prefix(std::min<std::size_t>(NLMSG_ALIGN(request.nlmsg_len), rest.size()));
    }
    announce(POLLIN);
    return std::ssize(from.bytes);
  }

  void bind(const std::string& address) override {
    require(address.size() >= sizeof(sockaddr_nl), EINVAL);
    port_ = unpacked<sockaddr_nl>(address).nl_pid;
    choose_port();
  }
  long connect(const std::string& /*address*/) override { return 0; }
  void shut_down(bool /*reading*/, bool /*writing*/) override { throw Failure{EOPNOTSUPP}; }
  std::string local() override { return packed(sockaddr_nl{AF_NETLINK, 0, port_, 0}); }
  std::string remote() override { return packed(sockaddr_nl{AF_NETLINK, 0, 0, 0}); }

 private:
  void choose_port() {
    port_ = port_ != 0 ? port_ : static_cast<std::uint32_t>(kernel_.current()->id);
  }

  void reply(const nlmsghdr& request, std::uint16_t type, std::uint16_t flags_of_reply,
             const std::string& body) {
    const nlmsghdr head{static_cast<std::uint32_t>(NLMSG_LENGTH(body.size())), type, flags_of_reply,
                        request.nlmsg_seq, port_};
    answers_.add(packed(head) + body, remote());
  }

  void answer(const nlmsghdr& request, std::string_view body) {
    constexpr int kKinds = 4;  // each kind of object has NEW, DEL, GET and SET, in this order
    const bool is_question = request.nlmsg_type % kKinds == RTM_GETLINK % kKinds;
    if (is_question && (request.nlmsg_flags & NLM_F_DUMP) != 0) {
      dump(request, unpacked<rtgenmsg>(body).rtgen_family);
      return;
    }
    int error = is_question ? EOPNOTSUPP : EPERM;
    if (request.nlmsg_type == RTM_GETLINK) {
      error = describe_link(request, body) ? 0 : ENODEV;
    }
    if (error != 0 || (request.nlmsg_flags & NLM_F_ACK) != 0) {
      reply(request, NLMSG_ERROR, 0, packed(nlmsgerr{-error, request}));
    }
  }

  // By its index or its name. False: there is none.
  bool describe_link(const nlmsghdr& request, std::string_view body) {
    for (const Interface& each : interfaces_of(kernel_.machine)) {
      if (unpacked<ifinfomsg>(body).ifi_index == each.index ||
          body.find(each.name + '\0') != std::string_view::npos) {
        reply(request, RTM_NEWLINK, 0, link_body(each));
        return true;
      }
    }
    return false;
  }

  void dump(const nlmsghdr& request, int of_family) {
    const bool wants_ipv4 = of_family == AF_UNSPEC || of_family == AF_INET;
    for (const Interface& each : interfaces_of(kernel_.machine)) {
      if (request.nlmsg_type == RTM_GETLINK) {
        reply(request, RTM_NEWLINK, NLM_F_MULTI, link_body(each));
      } else if (request.nlmsg_type == RTM_GETADDR && wants_ipv4) {
        reply(request, RTM_NEWADDR, NLM_F_MULTI, address_body(each));
      } else if (request.nlmsg_type == RTM_GETROUTE && wants_ipv4 &&
                 (each.flags & IFF_LOOPBACK) == 0) {
        reply(request, RTM_NEWROUTE, NLM_F_MULTI, route_body(each));
      }
    }
    reply(request, NLMSG_DONE, NLM_F_MULTI, packed(0));
  }

  std::uint32_t port_ = 0;
  Inbox answers_;
};

}  // namespace

std::shared_ptr<Socket> make_netlink_socket(Kernel& kernel, int type) {
  return std::make_shared<NetlinkSocket>(kernel, type);
}

}  // namespace guests::kernel
