#include "traces/lottery/prove/scene_space.h"

#include "properties/engine/search/faults/call_census.h"
#include "properties/lottery/evidence/catalogue.h"
#include "properties/lottery/universe/lasting_states.h"
#include "system/text/text.h"
#include "traces/lottery/aim/scenes.h"
#include "traces/lottery/aim/targets.h"
#include "traces/lottery/trace_of.h"

namespace cli {

runs::FaultSpace scene_space_of(const runs::System& system, const properties::Scenario& scene,
                                std::uint64_t seed) {
  Recipe recipe = aimed_recipe(scene, seed, {});
  for (std::size_t mood = 0; mood < scene.moods.size(); ++mood) {
    recipe.plan.faults[mood].for_ms = faults::kDay_ms;  // also when a fault prolongs the run
  }
  runs::FaultSpace space;
  space.recipe = trace_of(recipe, {});
  space.bounds = scene.name;
  space.bounds_json = {{"scenario", scene.name}};
  space.scope.checked = {
      fmt::format("All {} properties, as in `run`.", properties::property_rows().size())};
  space.scope.real = {"All servers: edge, app, worker, Raft, ledger, SQLite, bank and auditor."};
  space.scope.modelled = {"The buyers' browsers, and the staff."};
  const std::string state = scene.scene ? scene.scene->state : "";
  const Sites sites =
      state.empty() || state == properties::kSilentState ? Sites::of_money : Sites::of_banks;
  space.scope.left_out = {"calls that are not about money",
                          "in pairs, and in each lasting state but `silent`, all calls but those "
                          "to the bank and the provider"};
  space.calls =
      search::calls_of(system, std::make_shared<aim::Targets>(targets_of(scene, sites)),
                       std::make_shared<aim::Targets>(targets_of(scene, Sites::of_banks)));
  return space;
}

}  // namespace cli
