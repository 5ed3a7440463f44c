#include "traces/compose/init/front_door.h"

#include <algorithm>
#include <array>
#include <tuple>

#include "simnet/calls/bytes.h"

namespace compose {
namespace {

// Of SSH, mail, databases, queues, search engines, debuggers and FastCGI.
constexpr std::array kOtherPorts{22,   25,   587,  1025, 1433,  1521,  2181,  2379, 3306,
                                 4222, 5005, 5432, 5672, 6379,  6432,  7700,  8025, 9042,
                                 9092, 9200, 9229, 9300, 11211, 15672, 26257, 27017};
// What stands beside a shop in many files, often with a page of its own.
constexpr std::array kOtherPrograms{
    "adminer",  "commander",   "elastic",    "flower",    "grafana",     "jaeger",     "kafka",
    "keycloak", "kibana",      "localstack", "maildev",   "mailcatcher", "mailhog",    "mailpit",
    "mariadb",  "meilisearch", "memcached",  "minio",     "mongo",       "mysql",      "opensearch",
    "pgadmin",  "pgbouncer",   "phpmyadmin", "portainer", "postgres",    "prometheus", "rabbitmq",
    "redis",    "solr",        "swagger",    "valkey",    "wiremock",    "zipkin"};

bool is_other_program(const Service& service) {
  const std::string& image = service.image_name;
  const std::string names =
      calls::lower_case(service.name + " " + image.substr(0, image.rfind(':')));
  return std::ranges::any_of(
      kOtherPrograms, [&](const char* name) { return names.find(name) != std::string::npos; });
}

// One without TLS is better, because its requests can be read.
std::optional<Port> web_port_of(const Service& service) {
  std::vector<Port> ports = service.ports;
  std::erase_if(ports,
                [](const Port& it) { return std::ranges::count(kOtherPorts, it.inner) > 0; });
  const auto best = std::ranges::min_element(ports, {}, [](const Port& it) {
    return std::pair(it.inner % 1000 == kHttpsPort, it.published == 0);
  });
  return best == ports.end() ? std::nullopt : std::optional(*best);
}

}  // namespace

std::string FrontDoor::address() const {
  return (port % 1000 == kHttpsPort ? "https://" : "http://") + service->name +
         (port == 0 ? "" : ":" + std::to_string(port));
}

// A proxy depends on the servers behind it, so of two web servers the one counts that nobody
// awaits.
FrontDoor front_door_of(const Project& project) {
  const auto rank = [&](const Service& service) {
    const bool is_awaited = std::ranges::any_of(project.services, [&](const Service& other) {
      return other.role == Role::server && other.depends_on.contains(service.name) &&
             web_port_of(other) && !is_other_program(other);
    });
    const std::optional<Port> port = web_port_of(service);
    const bool is_server = service.role == Role::server && !service.is_bank;
    return std::tuple(is_server, !is_other_program(service), port.has_value(),
                      service.ports.empty() || port, port && port->published != 0, !is_awaited,
                      !service.depends_on.empty());
  };
  const auto found = std::ranges::max_element(project.services, {}, rank);
  if (found == project.services.end()) {
    return {};
  }
  return {.service = &*found, .port = web_port_of(*found).value_or(Port()).inner};
}

}  // namespace compose
