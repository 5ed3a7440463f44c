// The network interfaces of a host, as netdevice(7) shows them: lo and eth0.
#pragma once

#include "simnet/guests/kernel/process.h"

namespace guests::kernel {

inline constexpr std::array kInterfaceNames{"lo", "eth0"};

struct Interface {
  static constexpr std::uint8_t kPrefix_bits = 8;  // of both networks
  static constexpr std::uint32_t kMask = ~0U << (32 - kPrefix_bits);

  std::string name;
  int index = 0;
  unsigned flags = 0;      // IFF_UP and the others
  std::uint16_t type = 0;  // of its hardware, such as ARPHRD_ETHER
  std::string hardware_address;
  int mtu = 0;
  std::uint32_t address = 0;  // in the byte order of the host
};

// In the order of kInterfaceNames.
std::array<Interface, kInterfaceNames.size()> interfaces_of(const Machine& machine);

// An ioctl(2) of a socket. Errors: Failure, and a Refusal for what is no question about them.
void ask_interfaces(Process& process, unsigned request, Address argument);

}  // namespace guests::kernel
