// The machines that the simulated provider rents out: hosts of the universe that are always there.
// A spare host runs its service only while somebody has started it; otherwise its process does
// nothing.
#pragma once

#include <set>
#include <string>

#include "simnet/world.h"
#include "system/lottery/machines/machines.h"

namespace properties {

class SimulatedMachines final : public lottery::Machines {
 public:
  // Ownership: `world` outlives it.
  explicit SimulatedMachines(simnet::World& world) : world_(world) {}

  void start(const std::string& site) override;
  void stop(const std::string& site) override;
  bool runs(const std::string& site) const override { return running_.contains(site); }

 private:
  simnet::World& world_;
  std::set<std::string> running_;
};

}  // namespace properties
