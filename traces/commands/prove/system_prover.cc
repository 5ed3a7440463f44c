#include "traces/commands/prove/system_prover.h"

#include "traces/commands/prove/counterexample.h"
#include "traces/search/faults/call_census.h"
#include "traces/search/orders/every_order.h"

namespace commands {
namespace {

std::shared_ptr<const aim::Targets> only_payments(aim::Targets targets) {
  targets.demotion = [](const aim::Service&, const aim::Service& callee, const aim::SeenSite&) {
    return callee.is_provider ? std::optional(0) : std::nullopt;
  };
  return std::make_shared<aim::Targets>(std::move(targets));
}

class SystemProver final : public Prover {
 public:
  explicit SystemProver(std::shared_ptr<const runs::System> system) : system_(std::move(system)) {}

  std::string about() const override {
    return "Take the steps of one seed, and run them once for each single fault: each message is\n"
           "lost, doubled or delayed, or begins a partition, each machine crashes after each\n"
           "task, and the power fails in each disk call, as far as the trial has these kinds.";
  }

  std::vector<std::function<Proof()>> orders(const Proving& how) override {
    std::vector<std::function<Proof()>> all;
    if (!how.orders.is_asked || !system_->has_orders) {
      return all;
    }
    for (auto& group : search::searches_of_orders(*system_, how, universes(how).front())) {
      all.emplace_back([this, &how, group = std::move(group)] {
        return with_counterexample(*system_, how, group());
      });
    }
    return all;
  }

  std::vector<FaultSpace> universes(const Proving& how) override {
    return {system_->fault_space(how.seed)};
  }

  // Each begins with the run in which the aimed search sees its call sites.
  std::vector<FaultSpace> scenes(const Proving& how) override {
    std::vector<FaultSpace> spaces;
    for (std::size_t i = 0; system_->aiming && i < system_->aiming->scenes.size(); ++i) {
      const aim::Targets& targets = system_->aiming->scenes[i];
      const fuzz::Task calm{
          .scenario = targets.scenario, .seed = how.seed, .aimed = faults::Plan(), .scene = i};
      const Scope scope = system_->fault_space(how.seed).scope;
      const std::string& name = targets.scene.empty() ? system_->scenarios.front() : targets.scene;
      spaces.push_back(
          {.recipe = drawn_apart(*system_, calm),
           .bounds = name,
           .bounds_json = {{"scenario", name}},
           .scope =
               {.checked = scope.checked,
                .real = scope.real,
                .modelled = {},
                .assumed = {},
                .left_out =
                    {"faults that a machine does not take", "other orders of concurrent requests",
                     "pairs of faults that do not both strike calls to a provider of payments"}},
           .calls = search::calls_of(*system_, std::make_shared<aim::Targets>(targets),
                                     only_payments(targets))});
    }
    return spaces;
  }

 private:
  const std::shared_ptr<const runs::System> system_;
};

}  // namespace

std::shared_ptr<Prover> prover_of(std::shared_ptr<const runs::System> system) {
  return std::make_shared<SystemProver>(std::move(system));
}

}  // namespace commands
