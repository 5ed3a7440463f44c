#include "traces/compose/project/dependencies.h"

#include <algorithm>

#include "system/input/nearest.h"

namespace compose {
namespace {

// A survey goes on when a health check is wrong, or when an image is missing that may have one.
bool may_have_health_check(const Service& service, const Value& keys) {
  const Reading& reading = keys.reading;
  const auto is_its_image = [&](const auto& missing) {
    return std::ranges::count(missing.second.services, service.name) != 0;
  };
  return service.health || service.is_bank ||
         (reading.is_survey && (keys["healthcheck"]["test"] ||
                                std::ranges::any_of(reading.project.missing_images, is_its_image)));
}

// `all_keys`: those of all services.
void read_dependency(const Value& item, const std::string& name, const Value& all_keys,
                     Service& service) {
  const std::vector<Service>& services = item.reading.project.services;
  const auto other = std::ranges::find(services, name, &Service::name);
  if (other == services.end() && item["required"] && !item["required"].is_true()) {
    return;
  }
  if (other == services.end()) {
    Words names;
    std::ranges::transform(services, std::back_inserter(names), &Service::name);
    item.fail("there is no service " + name + input::did_you_mean(name, names));
  }
  const Condition condition = service.depends_on[name] =
      item["condition"]
          ? static_cast<Condition>(item["condition"].choice(
                {"service_started", "service_healthy", "service_completed_successfully"}))
          : Condition::started;
  if (condition == Condition::healthy && !may_have_health_check(*other, all_keys[name])) {
    item.fail("expected a healthcheck in " + name);
  }
  if (other->role == Role::final && service.role != Role::final) {
    item.fail(name + " runs last, so only a final service can wait for it");
  }
}

void refuse_cycles(const Value& services) {
  const Project& project = services.reading.project;
  std::set<std::string> can_start;
  for (std::size_t round = 0; round <= project.services.size(); ++round) {
    for (const Service& service : project.services) {
      if (std::ranges::all_of(service.depends_on,
                              [&](const auto& it) { return can_start.contains(it.first); })) {
        can_start.insert(service.name);
      } else if (round == project.services.size()) {
        services[service.name]["depends_on"].fail("it leads to services that wait for each other");
      }
    }
  }
}

}  // namespace

void read_dependencies(const Value& services) {
  Reading& reading = services.reading;
  for (Service& service : reading.project.services) {
    const Value given = services[service.name]["depends_on"];
    for (const Value& item : given.is_map() ? given.members() : given.items()) {
      reading.attempt([&] {
        if (given.is_map()) {
          item.allow({"condition", "required"}, {"restart"});
        }
        read_dependency(item, given.is_map() ? item.key : item.text(), services, service);
      });
    }
  }
  reading.attempt([&] { refuse_cycles(services); });
}

}  // namespace compose
