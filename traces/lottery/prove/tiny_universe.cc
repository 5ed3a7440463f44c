#include "traces/lottery/prove/tiny_universe.h"

#include <algorithm>

#include "properties/lottery/evidence/catalogue.h"
#include "system/text/text.h"
#include "traces/lottery/trace_of.h"

namespace cli {
namespace {

constexpr std::int64_t kBuyersArrive_ms = 2000;  // all at once; the ledger has a leader by then

Recipe recipe_within(const UniverseBounds& bounds, std::uint64_t seed) {
  RunOptions options;
  options.scenario = properties::load_scenario(bounds.scenario);
  faults::Json json = to_json(options.scenario_for(seed));
  const auto set = [&](const char* name, const auto& value) {
    if (value) {
      json[name] = *value;
    }
  };
  set("users", bounds.buyers);
  set("capacity", bounds.tickets);
  set("provider", bounds.has_provider);
  options.scenario = properties::scenario_from_json(json, bounds.scenario);
  Recipe recipe{options.scenario, seed, {}, options.workload_for(seed)};
  for (properties::User& user : recipe.workload.users) {
    user.arrives_ms =
        bounds.scenario == UniverseBounds().scenario ? kBuyersArrive_ms : user.arrives_ms;
    for (lottery::Intent& intent : user.intents) {
      if (bounds.keys) {
        intent.tries.assign(static_cast<std::size_t>(*bounds.keys), {.declined = true});
        intent.tries.back().declined = false;
      }
    }
  }
  return recipe;
}

// Each request of each intent is sent twice: at once, and when the first is on its way.
void add_repeats(const properties::Workload& workload, runs::FaultSpace& space) {
  for (std::size_t user = 0; user < workload.users.size(); ++user) {
    for (std::size_t intent = 0; intent < workload.users[user].intents.size(); ++intent) {
      const auto add = [&](const std::string& what, std::int64_t after_ms, const auto& change) {
        properties::Workload twice = workload;
        change(twice.users[user].intents[intent]);
        space.repeats.emplace_back(
            fmt::format("{} repeats {} after {} ms", workload.users[user].name, what, after_ms),
            to_json(twice));
      };
      const std::vector<lottery::Try>& tries = workload.users[user].intents[intent].tries;
      for (const std::int64_t ms : {0, 50, 250}) {
        add("a hold", ms, [&](lottery::Intent& it) { it.press_again_ms = ms; });
        for (std::size_t i = 0; i < 2 * tries.size() && tries[i / 2].act == lottery::Act::pay;
             ++i) {
          add(i % 2 == 0 ? "a payment" : "a payment under another key", ms,
              [&](lottery::Intent& it) {
                it.tries[i / 2].press_again_ms = ms;
                it.tries[i / 2].other_tab = i % 2 == 1;
              });
        }
      }
    }
  }
}

}  // namespace

runs::FaultSpace fault_space_of(const UniverseBounds& bounds, std::uint64_t seed) {
  const Recipe recipe = recipe_within(bounds, seed);
  const properties::Scenario& scenario = recipe.scenario;
  const auto counted = [](std::int64_t count, const char* word) {
    return fmt::format("{} {}{}", count, word, count == 1 ? "" : "s");
  };
  runs::FaultSpace space;
  space.recipe = trace_of(recipe, {});
  space.bounds = fmt::format("{}: {}, {}, {}{}, {}", scenario.name,
                             counted(scenario.users, "buyer"), counted(scenario.capacity, "ticket"),
                             bounds.keys ? counted(*bounds.keys, "payment key") + ", " : "",
                             counted(scenario.size.voters, "voter"),
                             scenario.size.payments ? "provider" : "built-in bank");
  space.bounds_json = {{"scenario", scenario.name},
                       {"buyers", scenario.users},
                       {"tickets", scenario.capacity},
                       {"voters", scenario.size.voters},
                       {"path", scenario.size.payments ? "provider" : "bank"}};
  space.scope.checked = {
      fmt::format("All {} properties, as in `run`.", properties::property_rows().size())};
  space.scope.real = {"All servers: edge, app, worker, Raft, ledger, SQLite, bank and auditor."};
  space.scope.modelled = {"The buyers' browsers."};
  space.scope.left_out = {"faults of clocks", "damaged and lost disks",
                          "the scenario's own faults"};
  if (scenario.size.payments) {
    space.scope.assumed = {
        "The seed decides whether a buyer pays with a token or on the provider's page."};
  }
  // Requests, commands and log entries name their user, and calls of the bank their key.
  space.is_causal = [users = scenario.clients()](std::string_view bytes) {
    const auto has = [&](std::string_view name) {
      return bytes.find(name) != std::string_view::npos;
    };
    return has("charge-p") || has("refund-p") || has("\"outcome\"") ||
           std::ranges::any_of(users, has);
  };
  add_repeats(recipe.workload, space);
  return space;
}

}  // namespace cli
