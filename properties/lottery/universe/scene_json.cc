#include "properties/lottery/universe/scene_json.h"

#include <algorithm>

#include "properties/lottery/universe/lasting_states.h"
#include "properties/lottery/universe/workload.h"

namespace properties {

Scene scene_from_json(const faults::Json& json, const std::string& where,
                      const Scenario& scenario) {
  using enum lottery::DrillKind;
  faults::Fields fields(json, where);
  Scene scene;
  scene.workload = fields.object("workload");
  workload_from_json(scene.workload, where + ": workload", scenario);
  scene.aim_from_s = fields.integer_or("aim_from_s", 0, 0, faults::kDay_ms / 1000);
  scene.drill_at_s = fields.integer_or("drill_at_s", 0, 0, faults::kDay_ms / 1000);
  scene.is_random = fields.boolean_or("random", false);
  scene.is_first = fields.boolean_or("first", false);
  scene.state = fields.text_or("state", "");
  if (!scene.state.empty() && std::ranges::count(lasting_state_names(), scene.state) == 0) {
    fields.fail("state", "silent, outage, backlog, pending, forgotten or smallest");
  }
  const auto* const name = std::ranges::find(lottery::kDrillNames, fields.text_or("drill", "none"));
  if (name == lottery::kDrillNames.end()) {
    fields.fail("drill", "none, refunds, restore, many_restores, contract or old_records");
  }
  scene.drill = static_cast<lottery::DrillKind>(name - lottery::kDrillNames.begin());
  if (scene.drill != none && scene.drill != old_records && !scenario.size.payments) {
    fields.fail("drill", "none or old_records, because provider is not true");
  }
  // The test repeats its requests for 40 s, and a fault may hold one up for minutes.
  constexpr std::int64_t kKeysOfContract_s = 600;
  if (scene.drill == contract && scenario.provider_keys_kept_s < kKeysOfContract_s) {
    fields.fail("drill", "another one, because provider_keys_kept_s is less than 600");
  }
  if (scene.drill == old_records && !scenario.guards_bootstrap) {
    fields.fail("drill", "another one, because guards_bootstrap is not true");
  }
  // Then the ledger begins beside another lottery, or its app servers do not know the provider.
  if (scene.drill == old_records && (scenario.has_limits || scenario.provider_from_s > 0)) {
    fields.fail("drill", "another one, because the scenario has limits or provider_from_s");
  }
  fields.finish();
  return scene;
}

faults::Json to_json(const Scene& scene) {
  faults::Json json{{"aim_from_s", scene.aim_from_s},
                    {"drill", lottery::kDrillNames.at(static_cast<std::size_t>(scene.drill))},
                    {"drill_at_s", scene.drill_at_s},
                    {"random", scene.is_random},
                    {"workload", scene.workload}};
  put_unless(json, "first", scene.is_first, false);
  put_unless(json, "state", scene.state, "");
  return json;
}

}  // namespace properties
