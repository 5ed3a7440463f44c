// The lottery, for the command `prove`: its bounds, and which searches they make.
#include <algorithm>

#include "properties/universe/mix/mix.h"
#include "system/lottery/protocol/messages.h"
#include "traces/lottery/aim/scenes.h"
#include "traces/lottery/commands.h"
#include "traces/lottery/prove/orders.h"
#include "traces/lottery/prove/scene_space.h"
#include "traces/lottery/prove/tiny_universe.h"

namespace cli {
namespace {

using purchases::Bounds;

class LotteryProver final : public commands::Prover {
 public:
  explicit LotteryProver(const runs::System& system) : system_(system) {}

  std::string about() const override {
    return "Check within small bounds that nothing is oversold and nobody is charged twice: in "
           "every\n"
           "order of events, and under every single fault. By default it makes several searches "
           "of\n"
           "orders, with up to 2 buyers and each rarer event. With any of --buyers, --tickets, "
           "--keys,\n"
           "--path and --also, it makes one for each path.";
  }

  void add_options(CLI::App& command) override {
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

  std::vector<std::function<commands::Proof()>> orders(const commands::Proving& how) override {
    const std::vector<Bounds> chosen = chosen_bounds();
    const std::vector<Bounds> all = chosen.empty() ? default_bounds() : chosen;
    std::vector<std::function<commands::Proof()>> searches;
    for (std::size_t i = how.shard.index; i < all.size(); i += how.shard.count) {
      searches.push_back(
          search_of_orders(all[i], system_, how, all[i].buyers > 1 && !chosen.empty()));
    }
    return searches;
  }

  std::vector<commands::FaultSpace> universes(const commands::Proving& how) override {
    if (!also_.empty() && command_->count("--only") != 0) {
      throw faults::InputError(
          "--also: it adds events to the orders, which --only faults leaves out");
    }
    std::vector<commands::FaultSpace> spaces;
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

  std::vector<commands::FaultSpace> scenes(const commands::Proving& how) override {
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
    std::vector<commands::FaultSpace> spaces;
    for (const properties::Scenario& scene : chosen) {
      for (const properties::Scenario& variant : scenes_of(scene)) {
        spaces.push_back(scene_space_of(system_, variant, how.seed));
      }
    }
    return spaces;
  }

 private:
  // Empty: the user has given none.
  std::vector<Bounds> chosen_bounds() const {
    if (buyers_.empty() && tickets_.empty() && keys_.empty() && paths_.empty() && also_.empty()) {
      return {};
    }
    const auto number = [](const std::string& text, const char* option, std::int64_t usual,
                           std::int64_t most) {
      return text.empty() ? usual
                          : static_cast<std::int64_t>(commands::natural(
                                text, option, 1, static_cast<std::uint64_t>(most)));
    };
    Bounds bounds{number(buyers_, "--buyers", 2, purchases::kBuyersMax),
                  number(tickets_, "--tickets", 1, purchases::kBuyersMax),
                  number(keys_, "--keys", 2, lottery::kMaxPayAttempts),
                  "",
                  {also_.begin(), also_.end()}};
    std::vector<Bounds> all;
    std::string objection;
    for (const std::string& path :
         paths_.empty()
             ? std::vector<std::string>(purchases::kPaths.begin(), purchases::kPaths.end())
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

  const runs::System& system_;
  const CLI::App* command_ = nullptr;
  std::string buyers_;
  std::string tickets_;
  std::string keys_;
  std::vector<std::string> paths_;
  std::vector<std::string> also_;
  UniverseBounds universe_;
};

}  // namespace

std::shared_ptr<commands::Prover> lottery_prover(const runs::System& system) {
  return std::make_shared<LotteryProver>(system);
}

}  // namespace cli
