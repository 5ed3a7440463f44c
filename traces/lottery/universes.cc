#include "traces/lottery/universes.h"

#include "properties/lottery/universe/universe.h"
#include "simnet/sqlite_memory.h"
#include "system/crypto/signer.h"
#include "system/lottery/page/assets.h"
#include "system/lottery/rules/schema.h"
#include "system/lottery/simulated/client/page.h"
#include "system/rpc/codec.h"
#include "traces/lottery/aim/scenes.h"
#include "traces/lottery/aim/targets.h"
#include "properties/engine/search/faults/fault_spots.h"
#include "traces/lottery/trace_of.h"
#include "properties/engine/runs/forks.h"
#include "traces/version.h"

namespace cli {
namespace {

using properties::Report;

fuzz::Result result_of(const Recipe& recipe, const Report& report, bool compared) {
  return runs::result_of(verdict_of(report), counted_of(report), compared,
                             [&] { return trace_of(recipe, report); });
}

faults::Plan plan_of_branch(const properties::Scenario& scenario, std::uint64_t seed,
                            const fuzz::Branch& branch) {
  return with_own_faults(scenario, fuzz::branch_plan(swarm_of(scenario, seed), branch));
}

Recipe recipe_of_task(const RunOptions& options, const fuzz::Task& task) {
  Recipe recipe = options.recipe(task.seed);
  if (!task.branch.empty()) {
    recipe.plan = plan_of_branch(recipe.scenario, task.seed, task.branch);
    recipe.tape = fuzz::branch_tape(task.branch);
  }
  return recipe;
}

void cover(properties::Universe& universe, fuzz::Coverage& coverage) {
  universe.cover([&](std::string_view probe) { coverage.reached(universe.world(), probe); },
                 [&](std::uint64_t state) { coverage.in_state(universe.world(), state); });
}

fuzz::Result run_forks(Recipe recipe, const fuzz::Task& task) {
  fuzz::Coverage coverage;
  fuzz::Forks forks(task, std::bind_front(plan_of_branch, recipe.scenario, task.seed), coverage);
  recipe.plan = forks.plan();
  Playing how{.heeds_interrupts = false};
  how.before = [&](properties::Universe& universe) {
    if (task.coverage_from_ms) {
      cover(universe, coverage);
    }
    const traces::LiveRun live{universe.world(), universe.nemesis()};
    universe.world().set_between(
        [&forks, live](simnet::Time next) { forks.before_event(live, next); });
  };
  how.go_on = [&](properties::Universe& universe, const properties::Progress& progress) {
    forks.check({universe.world(), universe.nemesis()}, progress.unsafe);
    return true;
  };
  const Report report = play(recipe, how).report;
  fuzz::Result result;
  result.outcome = verdict_of(report).outcome;
  result.digest = report.digest;
  result.events = report.events;
  return forks.finish(result);
}

// Only the faults of the search count for it, not the scenario's own.
runs::PlayedSeed run_aimed(const properties::Scenario& scene, const fuzz::Task& task,
                           const faults::Plan& aimed) {
  const Recipe recipe = aimed_recipe(scene, task.seed, aimed);
  const aim::Targets targets = targets_of(scene, Sites::all);
  Played played =
      play(recipe, {.heeds_interrupts = false,
                    .targets = &targets,
                    .sees_until = simnet::Time(std::chrono::seconds(recipe.scenario.duration_s))});
  const std::vector<std::int64_t> struck_us = std::exchange(played.seen.struck_us, {});
  const std::vector<faults::Outcome> outcomes = std::exchange(played.seen.outcomes, {});
  for (std::size_t i = 0; i < struck_us.size(); ++i) {
    const std::size_t next = played.seen.struck_us.size();
    if (next < aimed.faults.size() && recipe.plan.faults[i] == aimed.faults[next]) {
      played.seen.struck_us.push_back(struck_us[i]);
      played.seen.outcomes.push_back(outcomes[i]);
    }
  }
  return {result_of(recipe, played.report, task.compared), std::move(played.seen)};
}

// It has no workload, so the seed draws that.
traces::Trace drawn_trace(const Recipe& recipe) {
  traces::Trace trace;
  trace.made_by = {version(), commit()};
  trace.scenario = properties::to_json(recipe.scenario);
  trace.seed = recipe.seed;
  trace.plan = recipe.plan;
  trace.tape = recipe.tape;
  return trace;
}

fuzz::Result run_universe(const RunOptions& options, const fuzz::Task& task) {
  const Recipe recipe = recipe_of_task(options, task);
  if (!task.forks.empty()) {
    return run_forks(recipe, task);
  }
  fuzz::Coverage coverage(task.coverage_from_ms.value_or(0));
  Playing how{.heeds_interrupts = false};  // this is a worker
  if (task.coverage_from_ms) {
    how.before = [&](properties::Universe& universe) { cover(universe, coverage); };
  }
  const Report report = play(recipe, how).report;
  fuzz::Result result = result_of(recipe, report, task.compared);
  result.features = coverage.features();
  if (options.plan) {
    result.blind_spots = blind_spots_of_plan(recipe.plan, report);
  }
  return result;
}

}  // namespace

void prepare_workers() {
  simnet::set_up_sqlite();
  lottery::PageScript::shared();
  lottery::compiled_page_views();
  lottery::page_model_path();
  const crypto::Signer signer("loads the algorithm");
  store::Database books({":memory:", ""});
  lottery::create_schema(books);
}

runs::Counted counted_of(const Report& report) {
  runs::Counted counted{report.events,
                            traces::microseconds(report.end),
                            report.faults,
                            {report.probes.begin(), report.probes.end()},
                            {},
                            checkpoints_of(report)};
  for (const properties::PropertyResult& each : report.properties) {
    if (!each.violations.empty()) {
      counted.violated.push_back(each.id);
    } else if (!each.applies || each.checks == 0) {
      counted.idle.insert(each.id);
    }
  }
  return counted;
}

traces::BlindSpots blind_spots_of_plan(const faults::Plan& plan, const properties::Report& report) {
  return report.whole ? blind_spots_of(plan, report.outcomes, search::Faults::given)
                      : traces::BlindSpots();
}

Universes::Universes(std::vector<RunOptions> scenarios) : scenarios_(std::move(scenarios)) {
  prepare_workers();
  fuzz::Aiming aiming{.scenes = {}, .is_beside_seeds = true};
  for (std::size_t i = 0; i < scenarios_.size(); ++i) {
    for (properties::Scenario& scene : scenes_of(scenarios_[i].scenario)) {
      const bool is_in_state = scene.scene && !scene.scene->state.empty();
      aiming.scenes.emplace_back(targets_of(scene, is_in_state ? Sites::of_money : Sites::all))
          .scenario = i;
      scenes_.push_back(std::move(scene));
    }
  }
  aiming_ = std::make_shared<fuzz::Aiming>(std::move(aiming));
}

traces::Trace Universes::draw(const fuzz::Task& task) const {
  return drawn_trace(task.aimed ? aimed_recipe(scenes_[task.scene], task.seed, *task.aimed)
                                : recipe_of_task(scenarios_[task.scenario], task));
}

runs::PlayedSeed Universes::play(const fuzz::Task& task) const {
  return task.aimed ? run_aimed(scenes_[task.scene], task, *task.aimed)
                    : runs::PlayedSeed{run_universe(scenarios_[task.scenario], task)};
}

}  // namespace cli
