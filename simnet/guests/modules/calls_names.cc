// The name service.
#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <map>
#include <string>

#include "simnet/guests/modules/calls.h"
#include "simnet/guests/modules/real.h"

namespace guests {

void replace_names() {}

namespace {

// Returns -1 if there is no such service. The names are those that examples use, with the ports
// that IANA gave them.
int port_of(const char* service) {
  static const std::map<std::string, int, std::less<>> known{
      {"echo", 7}, {"daytime", 13}, {"http", 80}, {"https", 443}, {"socks", 1080}};
  if (service == nullptr || *service == '\0') {
    return 0;
  }
  char* end = nullptr;
  const long port = std::strtol(service, &end, 10);
  if (*end == '\0') {
    return port >= 0 && port <= 65'535 ? static_cast<int>(port) : -1;
  }
  const auto found = known.find(service);
  return found == known.end() ? -1 : found->second;
}

struct Entry {
  addrinfo info{};
  sockaddr_in address{};
};

addrinfo* entry(std::uint32_t address, int port, int type, addrinfo* next) {
  auto* made = new Entry;
  made->address.sin_family = AF_INET;
  made->address.sin_port = htons(static_cast<std::uint16_t>(port));
  made->address.sin_addr.s_addr = htonl(address);
  made->info.ai_family = AF_INET;
  made->info.ai_socktype = type;
  made->info.ai_protocol = type == SOCK_DGRAM ? IPPROTO_UDP : IPPROTO_TCP;
  made->info.ai_addrlen = sizeof made->address;
  made->info.ai_addr = reinterpret_cast<sockaddr*>(&made->address);
  made->info.ai_next = next;
  return &made->info;
}

int look_up(Process& process, const char* node, const char* service, const addrinfo* hints,
            addrinfo** result) {
  const int port = port_of(service);
  const int family = hints == nullptr ? AF_UNSPEC : hints->ai_family;
  const int type = hints == nullptr ? 0 : hints->ai_socktype;
  if (port < 0) {
    return EAI_SERVICE;
  }
  if (family != AF_UNSPEC && family != AF_INET) {
    return EAI_FAMILY;
  }
  simnet::Names::Addresses addresses;
  if (node == nullptr) {
    const bool passive = hints != nullptr && (hints->ai_flags & AI_PASSIVE) != 0;
    addresses.emplace_back(passive ? boost::asio::ip::address_v4::any()
                                   : boost::asio::ip::address_v4::loopback());
  } else if (std::string_view(node) == "localhost") {
    addresses.emplace_back(boost::asio::ip::address_v4::loopback());
  } else {
    simnet::Names& names = process.world().names();
    const simnet::HostId asking = process.host().id();
    process.wait_at(&names, process.now() + names.latency(asking, node));
    const simnet::Names::Answer answer = names.look_up(asking, node);
    if (answer.error) {
      return answer.error == boost::asio::error::host_not_found_try_again ? EAI_AGAIN : EAI_NONAME;
    }
    addresses = answer.addresses;
  }
  *result = nullptr;
  std::ranges::reverse(addresses);
  for (const auto& address : addresses) {
    if (address.is_v4()) {
      const std::uint32_t number = address.to_v4().to_uint();
      if (type == 0) {
        *result = entry(number, port, SOCK_DGRAM, *result);
      }
      *result = entry(number, port, type == 0 ? SOCK_STREAM : type, *result);
    }
  }
  return *result == nullptr ? EAI_NONAME : 0;
}

}  // namespace
}  // namespace guests

using guests::Process;

extern "C" {

int getaddrinfo(const char* node, const char* service, const addrinfo* hints, addrinfo** result) {
  Process* process = Process::current();
  return process == nullptr ? REAL(getaddrinfo)(node, service, hints, result)
                            : guests::look_up(*process, node, service, hints, result);
}
void freeaddrinfo(addrinfo* list) noexcept {
  if (Process::current() == nullptr) {
    REAL(freeaddrinfo)(list);
    return;
  }
  while (list != nullptr) {
    addrinfo* next = list->ai_next;
    delete reinterpret_cast<guests::Entry*>(list);
    list = next;
  }
}
int getnameinfo(const sockaddr* address, socklen_t size, char* node, socklen_t node_size,
                char* service, socklen_t service_size, int flags) {
  const int known = Process::current() == nullptr ? flags : flags | NI_NUMERICHOST | NI_NUMERICSERV;
  return REAL(getnameinfo)(address, size, node, node_size, service, service_size, known);
}
int gethostname(char* name, std::size_t size) noexcept {
  Process* process = Process::current();
  if (process == nullptr) {
    return REAL(gethostname)(name, size);
  }
  std::strncpy(name, process->host().name().c_str(), size);
  return 0;
}

}  // extern "C"
