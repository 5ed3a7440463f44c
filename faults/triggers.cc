#include "faults/triggers.h"

#include <algorithm>
#include <utility>

namespace faults {

Triggers::Triggers(simnet::World& world, std::function<void(std::size_t)> strike)
    : world_(world), strike_(std::move(strike)) {
  world.network().before_messages([this](const simnet::Link& link, const simnet::Packet&) {
    count([&](const Fault& fault) {
      return fault.at_message != 0 &&
             std::ranges::count(fault.hosts, world_.host(link.from).name()) != 0 &&
             std::ranges::count(fault.peers, world_.host(link.to).name()) != 0;
    });
  });
  world.after_tasks([this](const simnet::Host& host) {
    count([&](const Fault& fault) {
      return fault.after_task != 0 && std::ranges::count(fault.hosts, host.name()) != 0;
    });
  });
}

void Triggers::arm(std::size_t number, const Fault& fault) {
  armed_[number] = {&fault, std::max(fault.at_message, fault.after_task)};
}

void Triggers::count(const std::function<bool(const Fault&)>& is_for) {
  std::vector<std::size_t> due;
  for (auto& [number, armed] : armed_) {
    if (is_for(*armed.fault) && --armed.left == 0) {
      due.push_back(number);
    }
  }
  for (const std::size_t number : due) {
    armed_.erase(number);
    strike_(number);
  }
}

}  // namespace faults
