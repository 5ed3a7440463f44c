#include "traces/trial/recipe.h"


namespace trial {
namespace {

constexpr std::int64_t kWorkloadVersion = 1;

}  // namespace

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
    steps.push_back({step.integer("at_ms", 0, faults::kDay_ms), step.text("what"), {}});
    if (step.has("with")) {
      steps.back().with = step.object("with");
    }
    step.finish();
  }
  return steps;
}

}  // namespace trial
