#include "simnet/guests/kernel/net/interfaces.h"

#include <linux/sockios.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <sys/ioctl.h>

#include <algorithm>

#include "simnet/guests/kernel/net/sockets.h"
#include "simnet/host.h"

namespace guests::kernel {
namespace {

sockaddr socket_address(std::uint32_t address) {
  return unpacked<sockaddr>(packed(sockaddr_in{AF_INET, 0, {htonl(address)}, {}}));
}

ifreq answer_about(const Process& process, std::size_t position, unsigned request) {
  const Interface it = interfaces_of(process.machine).at(position);
  auto answer = unpacked<ifreq>(it.name);
  if (request == SIOCGIFADDR || request == SIOCGIFNETMASK) {
    answer.ifr_addr = socket_address(request == SIOCGIFADDR ? it.address : Interface::kMask);
  } else if (request == SIOCGIFFLAGS) {
    answer.ifr_flags = static_cast<short>(it.flags);
  } else if (request == SIOCGIFHWADDR) {
    answer.ifr_hwaddr = unpacked<sockaddr>(packed<sa_family_t>(it.type) + it.hardware_address);
  } else if (request == SIOCGIFMTU) {
    answer.ifr_mtu = it.mtu;
  } else if (request == SIOCGIFDSTADDR || request == SIOCGIFBRDADDR) {
    answer.ifr_addr = socket_address(0);
  } else if (request == SIOCGIFINDEX || request == SIOCGIFNAME) {
    answer.ifr_ifindex = it.index;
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

std::array<Interface, kInterfaceNames.size()> interfaces_of(const Machine& machine) {
  const std::uint32_t address = machine.host().address().to_uint();
  return {{{.name = kInterfaceNames[0],
            .index = 1,
            .flags = IFF_UP | IFF_RUNNING | IFF_LOOPBACK,
            .type = ARPHRD_LOOPBACK,
            .hardware_address = std::string(6, '\0'),
            .mtu = 65'536,
            .address = INADDR_LOOPBACK},
           {.name = kInterfaceNames[1],
            .index = 2,
            .flags = IFF_UP | IFF_RUNNING,
            .type = ARPHRD_ETHER,
            // Locally administered, and made of the IP address.
            .hardware_address = "\x02\x42" + packed(htonl(address)),
            .mtu = 1500,
            .address = address}}};
}

void ask_interfaces(Process& process, unsigned request, Address argument) {
  constexpr std::array<unsigned, 12> kQuestions{
      SIOCGIFADDR, SIOCGIFNETMASK, SIOCGIFFLAGS,  SIOCGIFHWADDR, SIOCGIFMTU,     SIOCGIFINDEX,
      SIOCGIFNAME, SIOCGIFMAP,     SIOCGIFMETRIC, SIOCGIFTXQLEN, SIOCGIFDSTADDR, SIOCGIFBRDADDR};
  if (request == SIOCGIFCONF) {
    list_interfaces(process, argument);
    return;
  }
  require(request != SIOCETHTOOL, EOPNOTSUPP);  // as for a driver that has no such operation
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
