#include "traces/trial/engine/scenario.h"

#include <algorithm>

#include "properties/engine/observed/order.h"
#include "traces/trial/engine/boot.h"

namespace trial {
namespace {

constexpr std::int64_t kDay_s = faults::kDay_ms / 1000;

// `member`: Programs::member.
traces::Names read_scenario(const std::string& name, const std::optional<std::string>& member,
                            const Json& json, const std::string& where) {
  faults::Fields fields(json, where);
  if (fields.text("name") != name) {
    fields.fail("name", "\"" + name + "\", because this program tries nothing else");
  }
  fields.text("about");
  fields.integer("duration_s", 1, kDay_s);
  fields.integer("grace_s", 0, kDay_s);
  traces::Names names;
  names.plan.regions.emplace();
  names.plan.settings.emplace();
  names.plan.probes.emplace();
  const Json& hosts = fields.array("hosts");
  for (std::size_t i = 0; i < hosts.size(); ++i) {
    faults::Fields host(hosts[i], fields.path("hosts") + "[" + std::to_string(i) + "]");
    names.plan.hosts.insert(host.text("name"));
    names.plan.regions->insert(host.text("region"));
    host.finish();
  }
  if (member) {
    fields.object(member->c_str());
    if (fields.has(kBootMember)) {
      fields.object(kBootMember);
      names.faults_from_ms = boot_in(json, where).value_or(Boot()).until.count();
    }
    if (fields.has(orders::kOrderMember)) {
      fields.object(orders::kOrderMember);
      orders::order_in(json, where);
    }
  }
  fields.finish();
  names.workload = [](const Json& workload, const std::string& place) {
    steps_from(workload, place);
  };
  names.free_properties = true;
  names.needs_workload = true;
  return names;
}

}  // namespace

Json scenario_of(const Setup& setup, const simnet::World& world) {
  Json hosts = Json::array();
  for (const auto& host : world.hosts()) {
    hosts.push_back({{"name", host->name()}, {"region", host->region()}});
  }
  Json scenario{{"name", setup.name},
                {"about", setup.about},
                {"duration_s", setup.lasts.count()},
                {"grace_s", setup.calm.count()},
                {"hosts", std::move(hosts)}};
  if (setup.programs) {
    scenario[setup.programs->member] = setup.programs->noted;
  }
  return scenario;
}

traces::ScenarioReader scenario_reader(const Setup& setup) {
  return std::bind_front(read_scenario, setup.name,
                         setup.programs ? std::optional(setup.programs->member) : std::nullopt);
}

}  // namespace trial
