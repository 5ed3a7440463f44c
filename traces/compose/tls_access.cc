#include "traces/compose/tls_access.h"

#include <algorithm>
#include <filesystem>

#include "simnet/containers/tls/authority.h"
#include "system/input/options.h"
#include "traces/compose/project/service_files.h"

namespace compose {
namespace {

constexpr std::string_view kForNode = "NODE_EXTRA_CA_CERTS=";

std::uint16_t port_of_bank(const Words& options) {
  std::uint64_t port = 12111;
  for (std::size_t i = 0; i < options.size(); ++i) {
    if (options[i].starts_with("--listen=") || (i > 0 && options[i - 1] == "--listen")) {
      input::parse_number(options[i].substr(options[i].rfind(':') + 1), port);
    }
  }
  return static_cast<std::uint16_t>(port);
}

bool is_host_name(const std::string& name) {
  return !name.empty() && std::ranges::all_of(name, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '.' || c == '_';
  });
}

// Clients ship bundles under many names. A server's own chain has only a few certificates.
bool is_bundle(const std::string& path, const std::string& text) {
  constexpr std::size_t kCertificatesOfBundle = 10;
  std::size_t count = 0;
  for (std::size_t at = 0; (at = text.find("BEGIN CERTIFICATE-", at + 1)) != std::string::npos;) {
    ++count;
  }
  return count >= kCertificatesOfBundle || path.ends_with("/ca-certificates.crt") ||
         path.ends_with("/cacert.pem");
}

// `of_node`: the real file that the service has named for Node.js; may be empty.
std::optional<std::string> with_authority(const std::string& of_node, const std::string& path,
                                          const std::string& real_path) {
  constexpr std::size_t kLargestBundle_bytes = 4 << 20;
  if (!path.ends_with(".pem") && !path.ends_with(".crt") && real_path != of_node) {
    return std::nullopt;
  }
  try {
    const std::string text = input::read_text_file(real_path, kLargestBundle_bytes);
    return real_path == of_node || is_bundle(path, text)
               ? std::optional(text + "\n" + tls::authority_in_pem())
               : std::nullopt;
  } catch (const faults::InputError&) {
    return std::nullopt;
  }
}

// Node.js has its bundle compiled in, and takes one more file. Returns the real one that the
// service has named for that, if any.
std::string trust_in_node(guests::Program& program, const std::string& own_file) {
  Words environment = program.environment.value_or(Words());
  const auto given = std::ranges::find_if(
      environment, [](const std::string& entry) { return entry.starts_with(kForNode); });
  if (given == environment.end()) {
    environment.push_back(std::string(kForNode) + own_file);
    program.environment = std::move(environment);
    return {};
  }
  const std::string path = std::filesystem::path(program.folder) / given->substr(kForNode.size());
  if (const auto file = program.files.find(path); file != program.files.end()) {
    file->second += "\n" + tls::authority_in_pem();
  }
  return find_real(program.roots, program.mounts, path).real;
}

}  // namespace

void TlsAccess::add(const Service& service, simnet::Host& host) {
  Words names = service.machines;
  names.insert(names.end(), service.aliases.begin(), service.aliases.end());
  std::erase_if(names, std::not_fn(is_host_name));
  Server server{.host = host, .terminator = tls::Terminator(names), .named_port = std::nullopt};
  if (service.is_bank) {
    server.named_port = port_of_bank(service.program.arguments);
  } else if (std::ranges::count(service.ports, kHttpsPort, &Port::inner) != 0) {
    return;
  } else if (!service.ports.empty()) {
    server.named_port = service.ports.front().inner;
  }
  servers_.try_emplace(host.id(), std::move(server));
}

// A service that listens at the port of HTTPS has TLS of its own. While it is down, the ports count
// at which it has listened before.
std::unique_ptr<guests::Tunnel> TlsAccess::tunnel_to(simnet::HostId peer, std::uint16_t port) {
  const auto found = servers_.find(peer);
  if (port != kHttpsPort || found == servers_.end()) {
    return nullptr;
  }
  Server& server = found->second;
  std::set<std::uint16_t>& seen = server.seen_ports;
  std::ranges::copy(server.host.tcp().open_ports(), std::inserter(seen, seen.end()));
  if (seen.contains(kHttpsPort) && server.named_port != kHttpsPort) {
    return nullptr;
  }
  if (server.named_port) {
    return server.terminator.open(*server.named_port);
  }
  return seen.empty() ? nullptr : server.terminator.open(*seen.begin());
}

void TlsAccess::connect(guests::Program& program) {
  if (servers_.empty()) {
    return;
  }
  const std::string own_file = "/etc/ssl/certs/" + tls::authority_file_name();
  program.files[own_file] = tls::authority_in_pem();
  program.content_of = std::bind_front(with_authority, trust_in_node(program, own_file));
  program.tunnel_to = std::bind_front(&TlsAccess::tunnel_to, this);
}

}  // namespace compose
