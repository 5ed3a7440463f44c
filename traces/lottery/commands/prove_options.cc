#include "traces/lottery/commands/prove_options.h"

#include <CLI/CLI.hpp>

#include <algorithm>

#include "properties/lottery/universe/mix/mix.h"
#include "system/lottery/protocol/messages.h"
#include "traces/commands/prove/plan.h"
#include "traces/lottery/aim/scenes.h"
#include "traces/lottery/prove/orders.h"
#include "traces/lottery/prove/scene_space.h"
#include "traces/lottery/prove/tiny_universe.h"
#include "traces/terminal/words.h"

namespace cli {

using purchases::Bounds;

void ProveOptions::add_to(CLI::App& command) {
  command_ = &command;
  command.add_option("--buyers", buyers_, "Each wants one ticket; default: 2");
  command.add_option("--tickets", tickets_, "For sale; default: 1");
  command.add_option(
      "--keys", keys_,
      "How many payments each buyer may begin, at most 3; default: 2, and 1 under faults");
  command
      .add_option(
          "--path", paths_,
          "How they pay: bank (the built-in one), provider (with a card's token) or page (the\n"
          "provider's); default: each. Faults strike only bank by default, and the seed\n"
          "chooses between the other two")
      ->delimiter(',');
  command
      .add_option(
          "--also", also_,
          "Rarer events for the orders: payouts (and payments from the balance), staff-refunds,\n"
          "failed-refunds, disputes, forgetful-bank (it forgets a key too soon), numbers (the\n"
          "tickets are copies of one number)")
      ->delimiter(',');
  command.add_option("--scenario", universe_.scenario, "The universe that the faults strike")
      ->group(commands::kOfFaults)
      ->capture_default_str();
}

std::vector<std::function<search::Proof()>> ProveOptions::interleavings(
    const runs::System& system, const search::Proving& how) const {
  const std::vector<Bounds> chosen = chosen_bounds();
  const std::vector<Bounds> all = chosen.empty() ? default_bounds() : chosen;
  std::vector<std::function<search::Proof()>> searches;
  for (std::size_t i = how.shard.index; i < all.size(); i += how.shard.count) {
    searches.push_back(search_of_orders(all[i], system, how, all[i].buyers > 1 && !chosen.empty()));
  }
  return searches;
}

std::vector<runs::FaultSpace> ProveOptions::universes(const search::Proving& how) const {
  if (!also_.empty() && command_->count("--only") != 0) {
    throw faults::InputError(
        "--also: it adds events to the orders, which --only faults leaves out");
  }
  std::vector<runs::FaultSpace> spaces;
  UniverseBounds bounds = universe_;
  if (const std::vector<Bounds> chosen = chosen_bounds(); !chosen.empty()) {
    const Bounds& any = chosen.front();
    bounds.buyers = buyers_.empty() ? std::nullopt : std::optional(any.buyers);
    bounds.tickets = tickets_.empty() ? std::nullopt : std::optional(any.tickets);
    bounds.keys = keys_.empty() ? std::nullopt : std::optional(any.keys);
  }
  // The browser of a universe draws whether it pays on the provider's page.
  std::set<std::optional<bool>> providers;
  for (const std::string& path : paths_) {
    providers.insert(path != purchases::kBank);
  }
  for (const std::optional<bool>& has_provider :
       paths_.empty() ? decltype(providers){std::nullopt} : providers) {
    bounds.has_provider = has_provider;
    spaces.push_back(fault_space_of(bounds, how.seed));
  }
  return spaces;
}

std::vector<runs::FaultSpace> ProveOptions::scenes(const runs::System& system,
                                                   const search::Proving& how) const {
  if (!chosen_bounds().empty()) {
    throw faults::InputError(
        "--only calls: a scene has its own buyers and payments; choose a scene with --scenario");
  }
  std::vector<properties::Scenario> chosen = shipped_scenes();
  std::erase_if(chosen, [](const auto& it) { return it.scene && it.scene->is_random; });
  if (command_->count("--scenario") != 0) {
    chosen = {
        properties::scenario_of_seed(properties::load_scenario(universe_.scenario), how.seed)};
  }
  std::vector<runs::FaultSpace> spaces;
  for (const properties::Scenario& scene : chosen) {
    for (const properties::Scenario& variant : scenes_of(scene)) {
      spaces.push_back(scene_space_of(system, variant, how.seed));
    }
  }
  return spaces;
}

std::vector<Bounds> ProveOptions::chosen_bounds() const {
  if (buyers_.empty() && tickets_.empty() && keys_.empty() && paths_.empty() && also_.empty()) {
    return {};
  }
  const auto number = [](const std::string& text, const char* option, std::int64_t usual,
                         std::int64_t most) {
    return text.empty() ? usual
                        : static_cast<std::int64_t>(
                              commands::natural(text, option, 1, static_cast<std::uint64_t>(most)));
  };
  Bounds bounds{number(buyers_, "--buyers", 2, purchases::kBuyersMax),
                number(tickets_, "--tickets", 1, purchases::kBuyersMax),
                number(keys_, "--keys", 2, lottery::kMaxPayAttempts),
                "",
                {also_.begin(), also_.end()}};
  std::vector<Bounds> all;
  std::string objection;
  for (const std::string& path :
       paths_.empty() ? std::vector<std::string>(purchases::kPaths.begin(), purchases::kPaths.end())
                      : paths_) {
    bounds.path = path;
    const std::string own = objection_to(bounds);
    objection = objection.empty() ? own : objection;
    if (own.empty()) {
      all.push_back(bounds);
    }
  }
  if (all.empty() || (!paths_.empty() && !objection.empty())) {
    throw faults::InputError("--" + objection);
  }
  return all;
}

search::ProofPlan ProveOptions::plan(const runs::System& system, const search::Proving& how) const {
  const bool has_faults = how.faults > 0 && how.only != "orders";
  if (!has_faults && command_->count("--seed") != 0) {
    throw faults::InputError("--seed: it is about faults, and these options try none");
  }
  search::ProofPlan plan;
  if (has_faults) {
    plan.fault_spaces = how.only == "calls" ? scenes(system, how) : universes(how);
  }
  if (how.includes("orders")) {
    plan.interleavings = interleavings(system, how);
  }
  return plan;
}

}  // namespace cli
