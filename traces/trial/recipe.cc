#include "traces/trial/recipe.h"

#include <algorithm>

#include "traces/search/orders/order.h"
#include "traces/trial/boot.h"

namespace trial {
namespace {

constexpr std::int64_t kDay_s = 86'400;
constexpr std::int64_t kWorkloadVersion = 1;

traces::Names read_scenario(const Trial& trial, const Json& json, const std::string& where) {
  faults::Fields fields(json, where);
  if (fields.text("name") != trial.name) {
    fields.fail("name", "\"" + trial.name + "\", because this program tries nothing else");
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
  if (trial.source) {
    fields.object(trial.source->member.c_str());
    if (fields.has(kBootMember)) {
      fields.object(kBootMember);
      boot_in(json, where);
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
  return names;
}

}  // namespace

Json scenario_of(const Trial& trial, const simnet::World& world) {
  Json hosts = Json::array();
  for (const auto& host : world.hosts()) {
    hosts.push_back({{"name", host->name()}, {"region", host->region()}});
  }
  Json scenario{{"name", trial.name},
          {"about", trial.about},
          {"duration_s", trial.lasts.count()},
          {"grace_s", trial.calm.count()},
          {"hosts", std::move(hosts)}};
  if (trial.source) {
    scenario[trial.source->member] = trial.source->noted;
  }
  return scenario;
}

std::chrono::seconds lasts(const Json& scenario) {
  return std::chrono::seconds(scenario.at("duration_s").get<std::int64_t>());
}

std::chrono::seconds calm(const Json& scenario) {
  return std::chrono::seconds(scenario.at("grace_s").get<std::int64_t>());
}

Json workload_of(const std::vector<Step>& steps) {
  Json list = Json::array();
  for (const Step& step : steps) {
    Json json{{"at_ms", step.at_ms}, {"what", step.what}};
    if (!step.with.is_null()) {
      json["with"] = step.with;
    }
    list.push_back(std::move(json));
  }
  return {{"version", kWorkloadVersion}, {"steps", std::move(list)}};
}

std::vector<Step> steps_from(const Json& workload, const std::string& where) {
  faults::Fields fields(workload, where);
  fields.integer("version", kWorkloadVersion, kWorkloadVersion);
  const Json& list = fields.array("steps");
  fields.finish();
  std::vector<Step> steps;
  for (std::size_t i = 0; i < list.size(); ++i) {
    faults::Fields step(list[i], fields.path("steps") + "[" + std::to_string(i) + "]");
    steps.push_back({step.integer("at_ms", 0, kDay_s * 1000), step.text("what"), {}});
    if (step.has("with")) {
      steps.back().with = step.object("with");
    }
    step.finish();
  }
  return steps;
}

traces::ScenarioReader scenario_reader(const Trial& trial) {
  return [&trial](const Json& json, const std::string& where) {
    return read_scenario(trial, json, where);
  };
}

}  // namespace trial
