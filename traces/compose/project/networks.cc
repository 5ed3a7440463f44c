#include "traces/compose/project/networks.h"

#include <algorithm>

#include "simnet/calls/bytes.h"
#include "system/text/text.h"

namespace compose {
namespace {

// A machine has one address, so a second one is ignored.
void read_address(const Value& given, Service& service) {
  boost::system::error_code error;
  const auto address = boost::asio::ip::make_address_v4(given.text(), error);
  const auto has_it = [&](const Service& other) { return other.address == address; };
  if (error || address.is_loopback() || address.is_unspecified() || service.address ||
      service.machines.size() > 1 || std::ranges::any_of(given.reading.project.services, has_it)) {
    given.refuse("expected one address for one machine");
  } else {
    service.address = address;
  }
}

void read_networks(const Value& networks, Service& service) {
  for (const Value& item : networks.is_map() ? std::vector<Value>() : networks.items()) {
    service.networks.insert(item.text_or("default"));
  }
  for (const Value& network : networks.is_map() ? networks.members() : std::vector<Value>()) {
    service.networks.insert(network.key);
    for (const Value& member : network.is_map() ? network.members() : std::vector<Value>()) {
      if (member.key == "ipv4_address") {
        read_address(member, service);
      } else if (member.key != "aliases") {
        networks.reading.ignored.insert(member.key);
      }
    }
    for (const Value& alias : network["aliases"].items()) {
      service.aliases.push_back(alias.text());
    }
  }
  if (service.networks.empty()) {
    service.networks = {"default"};
  }
}

void add_host(const Value& place, const std::string& name, std::string address, Service& service) {
  std::erase_if(address, [](char c) { return c == '[' || c == ']'; });
  boost::system::error_code error;
  boost::asio::ip::make_address(address, error);
  if (place.reading.public_names.contains(name) && name != place.reading.project.written_name) {
    place.refuse("an entry cannot hide the name of a service");
  } else if (!error && !name.empty() && name.find_first_of(" \t\r\n#") == std::string::npos) {
    service.program.more_hosts += address + " " + name + "\n";
  } else if (address != "host-gateway") {  // the host is outside, so its name does not resolve
    place.refuse("expected a name and an IP address");
  }
}

// A list of NAME=ADDRESS or NAME:ADDRESS, or a map.
void read_extra_hosts(const Value& hosts, Service& service) {
  for (const Value& member : hosts.is_map() ? hosts.members() : std::vector<Value>()) {
    for (const Value& address : member.items()) {
      add_host(address, member.key, address.text_or(""), service);
    }
  }
  for (const Value& item : hosts.is_map() ? std::vector<Value>() : hosts.items()) {
    const std::string text = item.text_or("");
    const std::size_t sign = text.find_first_of("=:");
    add_host(item, text.substr(0, sign), text.substr(sign + 1), service);
  }
}

void read_network_mode(const Value& mode, Service& service) {
  service.is_in_host_network = mode && service.role != Role::server && mode.text() == "host";
  if (service.is_in_host_network) {
    service.program.more_hosts += "127.0.0.1 host.docker.internal\n";
  } else if (mode && mode.text() != "bridge" && mode.text() != "default") {
    mode.refuse(
        mode.text() +
        " is not simulated: each server has an address of its own, and is reached by its name");
  }
}

// All machines are in one network, so a name cannot stand for two services.
void add_link(const Value& link, Project& project) {
  const Words parts = split_at(':', link.text_or(""));
  const auto target =
      std::ranges::find(project.services, parts.empty() ? "" : parts.front(), &Service::name);
  const auto has_alias = [&](const Service& it) {
    return std::ranges::count(it.aliases, parts.back()) != 0;
  };
  if (target == project.services.end() || has_alias(*target)) {
    return;
  }
  if (std::ranges::any_of(project.services, has_alias)) {
    link.refuse("another service has this name, and a name holds for all services");
  } else {
    target->aliases.push_back(parts.back());
  }
}

std::string docker_name_of_network(const std::string& key, const Value& networks,
                                   const std::string& project) {
  const Value network = networks.is_map() ? networks[key] : networks;
  if (networks.is_map() && network.is_map() && (network["name"] || network["external"])) {
    return network["name"].text_or(key);
  }
  return project + "_" + key;
}

}  // namespace

void read_machines(const Value& keys, Service& service) {
  const Value deploy = keys["deploy"];
  deploy.allow({"replicas", "restart_policy"},
               {"mode", "resources", "placement", "labels", "update_config", "rollback_config",
                "endpoint_mode"});
  const Value replicas = deploy["replicas"] ? deploy["replicas"] : keys["scale"];
  const std::uint64_t count = replicas ? replicas.number(0, kMostMachines) : 1;
  for (std::uint64_t i = 1; i <= count; ++i) {
    service.machines.push_back(count == 1 ? service.name : fmt::format("{}-{}", service.name, i));
  }
  for (const std::string& alias :
       {service.name, keys["hostname"].text_or(""), keys["container_name"].text_or("")}) {
    if (!alias.empty()) {
      service.aliases.push_back(alias);
    }
  }
  read_networks(keys["networks"], service);
  read_extra_hosts(keys["extra_hosts"], service);
  read_network_mode(keys["network_mode"], service);
}

void read_links(const Value& services) {
  Project& project = services.reading.project;
  for (const Service& service : project.services) {
    for (const Value& link : services[service.name]["links"].items()) {
      add_link(link, project);
    }
  }
}

void add_docker_names(const Value& top) {
  Project& project = top.reading.project;
  const std::string prefix = calls::lower_case(project.written_name);
  for (Service& service : project.services) {
    const Value own_name = top["services"][service.name]["container_name"];
    for (std::size_t i = 0; i < service.machines.size(); ++i) {
      const std::string container =
          own_name.text_or(fmt::format("{}-{}-{}", prefix, service.name, i + 1));
      Words& names = service.docker_names[service.machines[i]] = {container};
      for (const std::string& key : service.networks) {
        const std::string network = docker_name_of_network(key, top["networks"], prefix);
        names.insert(names.end(), {service.name + "." + network, container + "." + network});
      }
    }
  }
}

void add_provider_names(Project& project) {
  const auto bank = std::ranges::find_if(project.services, &Service::is_bank);
  for (const char* const host : {"api", "checkout", "connect", "files", "hooks"}) {
    const std::string name = std::string(host) + ".stripe.com";
    const auto has_it = [&](const Service& it) {
      return std::ranges::count(it.aliases, name) != 0;
    };
    if (bank != project.services.end() && std::ranges::none_of(project.services, has_it)) {
      bank->aliases.push_back(name);
    }
  }
}

}  // namespace compose
