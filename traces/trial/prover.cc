#include "traces/trial/prover.h"

#include <algorithm>
#include <stdexcept>

#include "traces/story/json.h"
#include "traces/text.h"
#include "traces/trial/boots.h"
#include "traces/trial/every_order.h"
#include "traces/trial/recipe.h"

namespace trial {
namespace {

class TrialProver final : public commands::Prover {
 public:
  TrialProver(const Trial& trial, const commands::System& system)
      : trial_(trial), system_(system) {}

  std::string about() const override {
    return "Take the steps of one seed, and run them once for each single fault: each message is\n"
           "lost, doubled or delayed, or begins a partition, each machine crashes after each\n"
           "task, and the power fails in each disk call, as far as the trial has these kinds.";
  }

  std::vector<std::function<commands::Proof()>> orders(const commands::Proving& how) override {
    if (!how.orders.is_asked || !system_.can_aim) {
      return {};
    }
    return searches_of_orders(trial_, system_, how, universes(how).front());
  }

  std::vector<commands::FaultSpace> universes(const commands::Proving& how) override {
    const Json machines = look_at_machines(how.seed);
    simnet::Random random = simnet::World(how.seed).stream("steps");
    const std::vector<Step> steps = trial_.steps ? trial_.steps(random) : std::vector<Step>();
    commands::FaultSpace space;
    space.recipe.made_by = {system_.name, ""};
    space.recipe.seed = how.seed;
    space.recipe.scenario = machines.at("scenario");
    std::chrono::milliseconds faults_from = trial_.faults_from;
    if (Boots* const boots = trial_.source ? trial_.source->boots.get() : nullptr) {
      if (const auto boot = boots->boot_of(trial_, {.seed = how.seed})) {
        const Trial fitted = boots->fitted_to_start_up(trial_, {.seed = how.seed});
        faults_from = fitted.faults_from;
        space.recipe.scenario["duration_s"] = fitted.lasts.count();
        space.recipe.scenario[kBootMember] = to_json(*boot);
        prepare_start_up(trial_, {.seed = how.seed});
      }
    }
    space.recipe.workload = workload_of(steps);
    space.bounds =
        fmt::format("{}, {} step{}", trial_.name, steps.size(), steps.size() == 1 ? "" : "s");
    space.bounds_json = {{"trial", trial_.name}, {"steps", steps.size()}};
    space.scope.checked = {"What the scene reports, and that no process ends by itself."};
    if (std::optional<std::vector<std::string>> checks = system_.checks) {
      checks->insert(checks->begin(), "That no process crashes");
      space.scope.checked = {fmt::format("{}.", fmt::join(*checks, "; "))};
    }
    space.scope.real = {"The programs of the trial's machines."};
    space.allows = [this, faults_from, struck = machines.at("struck")](const faults::Fault& fault) {
      const Json& kinds = struck.at(fault.hosts.front());
      return (!trial_.kinds || std::ranges::count(*trial_.kinds, fault.kind) != 0) &&
             fault.at_ms >= faults_from.count() &&
             std::find(kinds.begin(), kinds.end(), to_string(fault.kind)) != kinds.end();
    };
    if (trial_.source) {
      space.scope.left_out.emplace_back("faults that a machine does not take");
      space.scope.left_out.emplace_back("other orders of concurrent requests (--only orders)");
    } else {
      add_repeats(steps, space);
      space.scope.left_out.emplace_back("crashes of machines that are spared or boot later");
    }
    const bool has_place = trial_.source && !trial_.source->place_of_kinds.empty();
    const std::string list = has_place ? trial_.source->place_of_kinds : "Trial::kinds";
    using enum faults::Kind;
    for (const auto& [kind, what] : {std::pair(crash, "crashes"),
                                     {power_loss, "power losses after a task"},
                                     {power_cut, "power cuts in a disk call"},
                                     {reset, "lost messages of TCP"},
                                     {degrade, "delays and faults of datagrams"},
                                     {partition, "partitions"}}) {
      if (trial_.kinds && std::ranges::count(*trial_.kinds, kind) == 0) {
        space.scope.left_out.push_back(
            fmt::format("{} (no {} in {})", what, to_string(kind), list));
      }
    }
    return {std::move(space)};
  }

 private:
  // In a process of its own, because a scene may keep something in static variables.
  Json look_at_machines(std::uint64_t seed) const {
    const auto look = [&] {
      simnet::World world(seed);
      Run run(world);
      const std::unique_ptr<Scene> scene = trial_.begin(run);
      Json struck = Json::object();  // by machine: the kinds of faults that it takes
      for (const auto& [name, machine] : run.machines()) {
        struck[name] = Json::array();
        for (const faults::Kind kind : faults::all_kinds()) {
          if (machine.takes(kind)) {
            struck[name].push_back(to_string(kind));
          }
        }
      }
      return story::dumped({{"scenario", scenario_of(trial_, world)}, {"struck", struck}});
    };
    const std::optional<std::string> text = traces::Apart(look).wait();
    if (!text) {
      throw std::runtime_error("Trial::begin has failed; `run --seed` shows why");
    }
    return Json::parse(*text);
  }

  void add_repeats(const std::vector<Step>& steps, commands::FaultSpace& space) const {
    if (!trial_.may_repeat) {
      space.scope.left_out.emplace_back("repeated steps (no Trial::may_repeat)");
      return;
    }
    for (const Step& step : steps) {
      if (trial_.may_repeat(step)) {
        std::vector<Step> twice = steps;
        twice.push_back({step.at_ms + 1, step.what, step.with});
        space.repeats.emplace_back(fmt::format("the step {} at {:.3f} s is repeated", step.what,
                                               traces::seconds(step.at_ms * 1000)),
                                   workload_of(twice));
      }
    }
  }

  const Trial& trial_;
  const commands::System& system_;
};

}  // namespace

std::shared_ptr<commands::Prover> prover_of(const Trial& trial, const commands::System& system) {
  return std::make_shared<TrialProver>(trial, system);
}

}  // namespace trial
