// The files of /proc and /sys that describe the network, as proc_net(5) has them. Health checks
// read /proc/net/tcp to learn whether a server listens.
#include <netinet/in.h>

#include <iomanip>
#include <sstream>

#include "simnet/guests/kernel/files/made_up.h"
#include "simnet/guests/kernel/kernel.h"
#include "simnet/guests/kernel/net/interfaces.h"
#include "simnet/guests/kernel/net/sockets.h"

namespace guests::kernel {
namespace {

std::string in_hex(unsigned number, int digits) {
  std::ostringstream text;
  text << std::hex << std::uppercase << std::setfill('0') << std::setw(digits) << number;
  return text.str();
}

// Linux prints each word of an address as it lies in memory.
std::string endpoint_in_hex(const std::string& address, int family) {
  if (family == AF_INET) {
    const auto four = unpacked<sockaddr_in>(address);
    return in_hex(four.sin_addr.s_addr, 8) + ":" + in_hex(ntohs(four.sin_port), 4);
  }
  const auto six = unpacked<sockaddr_in6>(address);
  std::string text;
  for (const std::uint32_t word : six.sin6_addr.s6_addr32) {
    text += in_hex(word, 8);
  }
  return text + ":" + in_hex(ntohs(six.sin6_port), 4);
}

MadeUpFile tcp_sockets(Kernel& kernel, int family) {
  std::ostringstream lines;
  lines << "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  "
           "timeout inode\n";
  for (int slot = 0; Socket* const socket : kernel.sockets) {
    const std::optional<tcp_info> tcp = socket->tcp_information();
    if (socket->family() != family || !tcp || tcp->tcpi_state == TCP_CLOSE) {
      continue;
    }
    const bool has_peer = tcp->tcpi_state != TCP_LISTEN && tcp->tcpi_state != TCP_SYN_SENT;
    lines << std::setw(4) << slot++ << ": " << endpoint_in_hex(socket->local(), family) << ' '
          << endpoint_in_hex(has_peer ? socket->remote() : "", family) << ' '
          << in_hex(tcp->tcpi_state, 2) << " 00000000:00000000 00:00000000 00000000     0        0 "
          << socket->status().st_ino << " 1 0000000000000000 100 0 0 10 0\n";
  }
  return made_up_text(lines.str());
}

MadeUpFile interface_statistics(Kernel& kernel) {
  std::string text =
      "Inter-|   Receive                                                |  Transmit\n"
      " face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs "
      "drop fifo colls carrier compressed\n";
  for (const Interface& each : interfaces_of(kernel.machine)) {
    text += "  " + each.name + ": 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n";
  }
  return made_up_text(text);
}

MadeUpFile routes(Kernel& kernel) {
  const Interface outer = interfaces_of(kernel.machine).back();
  return made_up_text(
      "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n" +
      outer.name + "\t" + in_hex(htonl(outer.address & Interface::kMask), 8) +
      "\t00000000\t0001\t0\t0\t0\t" + in_hex(htonl(Interface::kMask), 8) + "\t0\t0\t0\n");
}

std::string hardware_address_text(const Interface& interface) {
  std::ostringstream text;
  text << std::hex << std::setfill('0');
  for (const char byte : interface.hardware_address) {
    text << (text.tellp() == 0 ? "" : ":") << std::setw(2) << (byte & 0xff);
  }
  return text.str();
}

void add_interface_folder(FileMakers& files, std::size_t position) {
  const auto add = [&](const char* name, std::string (*text_of)(const Interface&)) {
    const std::string folder = "/sys/class/net/" + std::string(kInterfaceNames.at(position));
    files[folder + "/" + name] = [=](Kernel& kernel) {
      return made_up_text(text_of(interfaces_of(kernel.machine).at(position)) + "\n");
    };
  };
  add("address", hardware_address_text);
  add("ifindex", [](const Interface& it) { return std::to_string(it.index); });
  add("mtu", [](const Interface& it) { return std::to_string(it.mtu); });
  add("operstate", [](const Interface&) { return std::string("up"); });
}

}  // namespace

void add_network_files(FileMakers& files) {
  files["/proc/net/dev"] = interface_statistics;
  files["/proc/net/route"] = routes;
  files["/proc/net/tcp"] = [](Kernel& kernel) { return tcp_sockets(kernel, AF_INET); };
  files["/proc/net/tcp6"] = [](Kernel& kernel) { return tcp_sockets(kernel, AF_INET6); };
  files["/proc/net/snmp"] =
      always(made_up_text("Tcp: ActiveOpens PassiveOpens RetransSegs\nTcp: 0 0 0\n"));
  files["/proc/net/netstat"] =
      always(made_up_text("TcpExt: ListenOverflows ListenDrops\nTcpExt: 0 0\n"));
  files["/proc/net/sockstat"] = [](Kernel& kernel) {
    return made_up_text("sockets: used " + std::to_string(kernel.sockets.size()) + "\n");
  };
  files["/proc/net/if_inet6"] = always(made_up_text(""));
  for (const auto& [name, text] : {std::pair("core/somaxconn", "4096\n"),
                                   {"ipv4/ip_local_port_range", "32768\t60999\n"},
                                   {"ipv4/tcp_fastopen", "0\n"},
                                   {"ipv4/tcp_keepalive_intvl", "75\n"},
                                   {"ipv4/tcp_keepalive_probes", "9\n"},
                                   {"ipv4/tcp_keepalive_time", "7200\n"},
                                   {"ipv6/conf/all/disable_ipv6", "1\n"}}) {
    files[std::string("/proc/sys/net/") + name] = always(made_up_text(text));
  }
  for (std::size_t position = 0; position < kInterfaceNames.size(); ++position) {
    add_interface_folder(files, position);
  }
}

}  // namespace guests::kernel
