#include "properties/lottery/universe/machines.h"

namespace properties {
namespace {

// A service that was asked to end and does not is stopped after this time.
constexpr auto kPatience = std::chrono::seconds(10);

}  // namespace

// Both act a moment later, because a host is not stopped from within a task of another one.
void SimulatedMachines::start(const std::string& site) {
  if (running_.insert(site).second) {
    world_.at(world_.now(), [host = world_.find(site)] {
      host->stop(simnet::StopKind::process);
      host->boot();
    });
  }
}

void SimulatedMachines::stop(const std::string& site) {
  if (running_.erase(site) != 0) {
    world_.at(world_.now(),
              [this, host = world_.find(site)] { host->terminate(world_.now() + kPatience); });
  }
}

}  // namespace properties
