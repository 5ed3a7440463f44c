#include "traces/compose/project/networks.h"

#include <algorithm>

#include "traces/text.h"

namespace compose {
namespace {

// A machine has one address, so a second one is ignored.
void read_address(const Value& given, Service& service) {
  boost::system::error_code error;
  const auto address = boost::asio::ip::make_address_v4(given.text(), error);
  const auto has_it = [&](const Service& other) { return other.address == address; };
  if (error || address.is_loopback() || address.is_unspecified() || service.address ||
      service.machines.size() > 1 || std::ranges::any_of(given.reading.project.services, has_it)) {
    given.reading.project.add_note(
        given.node.place + ": ipv4_address is ignored; expected one address for one machine");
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

}  // namespace

void read_machines(const Value& keys, Service& service) {
  const Value deploy = keys["deploy"];
  deploy.allow({"replicas"}, {"mode", "resources", "placement", "labels", "restart_policy",
                              "update_config", "rollback_config", "endpoint_mode"});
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
}

std::string first_port_of(const Value& keys) {
  const std::vector<Value> ports = keys[keys["ports"] ? "ports" : "expose"].items();
  if (ports.empty()) {
    return {};
  }
  const std::string text =
      (ports.front().is_map() ? ports.front()["target"] : ports.front()).text_or("");
  const std::string inner = text.substr(text.rfind(':') + 1);
  return inner.substr(0, inner.find_first_not_of("0123456789"));
}

bool are_any_isolated(const Project& project) {
  return std::ranges::any_of(project.services, [&](const Service& a) {
    return std::ranges::any_of(project.services, [&](const Service& b) {
      return !a.is_bank && !b.is_bank &&
             std::ranges::find_first_of(a.networks, b.networks) == a.networks.end();
    });
  });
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
