#include "traces/lottery/prove/scene_space.h"

#include "properties/catalogue.h"
#include "traces/lottery/aim/scenes.h"
#include "traces/lottery/aim/targets.h"
#include "traces/lottery/trace_of.h"
#include "traces/text.h"
#include "traces/writer.h"

namespace cli {
namespace {

std::string watch_run(const traces::Trace& trace, const aim::Targets& targets, aim::Seen& seen) {
  const Recipe recipe = recipe_of(trace, "recipe", "").recipe(trace.seed);
  const simnet::Time end(std::chrono::seconds(recipe.scenario.duration_s));
  Played played = play(recipe, {.heeds_interrupts = false, .targets = &targets, .sees_until = end});
  // No fault strikes after the end, so a later answer counts as none.
  for (aim::SeenSite& site : played.seen.sites) {
    for (aim::SeenCall& call : site.calls) {
      const simnet::Time answered(std::chrono::microseconds(call.at_us + call.took_us));
      call.took_us = answered + std::chrono::milliseconds(10) < end ? call.took_us : -1;
    }
  }
  seen = std::move(played.seen);
  return to_text(trace_of(recipe, played.report));
}

}  // namespace

commands::FaultSpace scene_space_of(const properties::Scenario& scene, std::uint64_t seed) {
  Recipe recipe = aimed_recipe(scene, seed, {});
  for (std::size_t mood = 0; mood < scene.moods.size(); ++mood) {
    recipe.plan.faults[mood].for_ms = faults::kDay_ms;  // also when a fault prolongs the run
  }
  commands::FaultSpace space;
  space.recipe = trace_of(recipe, {});
  space.bounds = scene.name;
  space.bounds_json = {{"scenario", scene.name}};
  space.scope.checked = {
      fmt::format("All {} properties, as in `run`.", properties::property_rows().size())};
  space.scope.real = {"All servers: edge, app, worker, Raft, ledger, SQLite, bank and auditor."};
  space.scope.modelled = {"The buyers' browsers, and the staff."};
  space.scope.left_out = {"calls that are not about money",
                          "in pairs, all calls but those to the bank and the provider"};
  space.calls = {.targets = std::make_shared<aim::Targets>(targets_of(scene, Sites::of_money)),
                 .for_pairs = std::make_shared<aim::Targets>(targets_of(scene, Sites::of_banks)),
                 .watch = watch_run};
  return space;
}

}  // namespace cli
