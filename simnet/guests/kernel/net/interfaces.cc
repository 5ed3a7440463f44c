#include "simnet/guests/kernel/net/interfaces.h"

#include <net/if.h>
#include <net/if_arp.h>
#include <sys/ioctl.h>

#include <algorithm>

#include "simnet/guests/kernel/net/sockets.h"
#include "simnet/host.h"

namespace guests::kernel {
namespace {

constexpr std::array kInterfaceNames{"lo", "eth0"};  // their numbers begin at 1

sockaddr socket_address(std::uint32_t address) {
  return unpacked<sockaddr>(packed(sockaddr_in{AF_INET, 0, {htonl(address)}, {}}));
}

ifreq answer_about(const Process& process, std::size_t interface, unsigned request) {
  const bool is_loopback = interface == 0;
  const std::uint32_t address =
      is_loopback ? INADDR_LOOPBACK : process.machine.host().address().to_uint();
  auto answer = unpacked<ifreq>(kInterfaceNames.at(interface));
  if (request == SIOCGIFADDR || request == SIOCGIFNETMASK) {
    answer.ifr_addr = socket_address(request == SIOCGIFADDR ? address : 0xff00'0000);
  } else if (request == SIOCGIFFLAGS) {
    answer.ifr_flags = IFF_UP | IFF_RUNNING | (is_loopback ? IFF_LOOPBACK : 0);
  } else if (request == SIOCGIFHWADDR) {  // locally administered, and made of the IP address
    answer.ifr_hwaddr = unpacked<sockaddr>(is_loopback ? packed<sa_family_t>(ARPHRD_LOOPBACK)
                                                       : packed<sa_family_t>(ARPHRD_ETHER) +
                                                             "\x02\x42" + packed(htonl(address)));
  } else if (request == SIOCGIFMTU) {
    answer.ifr_mtu = is_loopback ? 65'536 : 1500;
  } else {
    answer.ifr_ifindex = static_cast<int>(interface) + 1;
  }
  return answer;
}

void list_interfaces(Process& process, Address argument) {
  auto list = process.memory->read<ifconf>(argument);
  std::string all;
  for (std::size_t i = 0;
       i < kInterfaceNames.size() &&
       (list.ifc_buf == nullptr || std::ssize(all) + long{sizeof(ifreq)} <= list.ifc_len);
       ++i) {
    all += packed(answer_about(process, i, SIOCGIFADDR));
  }
  if (list.ifc_buf != nullptr) {
    process.memory->write(reinterpret_cast<Address>(list.ifc_buf), all);
  }
  process.memory->write(argument, bytes_of(static_cast<int>(all.size())));
}

}  // namespace

void ask_interfaces(Process& process, unsigned request, Address argument) {
  constexpr std::array<unsigned, 7> kQuestions{SIOCGIFADDR,   SIOCGIFNETMASK, SIOCGIFFLAGS,
                                               SIOCGIFHWADDR, SIOCGIFMTU,     SIOCGIFINDEX,
                                               SIOCGIFNAME};
  if (request == SIOCGIFCONF) {
    list_interfaces(process, argument);
    return;
  }
  if (std::ranges::count(kQuestions, request) == 0) {
    throw Refusal{request == TIOCOUTQ
                      ? "with SIOCOUTQ, for the bytes that a socket has not sent"
                      : "with the request " + std::to_string(request) + " of a socket"};
  }
  const auto asked = process.memory->read<ifreq>(argument);
  const std::string name(asked.ifr_name, ::strnlen(asked.ifr_name, IFNAMSIZ));
  const auto interface = static_cast<std::size_t>(
      request == SIOCGIFNAME ? asked.ifr_ifindex - 1L
                             : std::find(kInterfaceNames.begin(), kInterfaceNames.end(), name) -
                                   kInterfaceNames.begin());
  require(interface < kInterfaceNames.size(), ENODEV);
  process.memory->write(argument, bytes_of(answer_about(process, interface, request)));
}

}  // namespace guests::kernel
