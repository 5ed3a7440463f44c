#include "faults/triggers.h"

#include <algorithm>
#include <utility>

namespace faults {

bool is_of(const AtCall& site, const PassingCall& call) {
  const auto is_written = [&](const std::string& table) {
    return std::ranges::count(call.writes, table) != 0;
  };
  return site.operation == call.operation &&
         (site.request == 0 || site.request == call.request_number) &&
         std::ranges::all_of(site.writes, is_written) &&
         (!site.serving || *site.serving == call.serving) &&
         std::ranges::count(site.callers, call.caller) != 0 &&
         std::ranges::count(site.callees, call.callee) != 0;
}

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
  armed_[number] = {
      &fault, fault.at_call ? fault.at_call->number : std::max(fault.at_message, fault.after_task)};
  if (fault.until_call) {
    ending_[number] = {&fault, fault.until_call->number};
  }
}

void Triggers::disarm(std::size_t number) {
  armed_.erase(number);
  ending_.erase(number);
}

std::vector<std::size_t> Triggers::due_at(const PassingCall& call) {
  return take_due(armed_, &Fault::at_call, call);
}

std::vector<std::size_t> Triggers::ending_at(const PassingCall& call) {
  return take_due(ending_, &Fault::until_call, call);
}

std::vector<std::size_t> Triggers::take_due(std::map<std::size_t, Armed>& waiting,
                                            std::optional<AtCall> Fault::* member,
                                            const PassingCall& call) {
  std::vector<std::size_t> due;
  for (auto& [number, armed] : waiting) {
    const std::optional<AtCall>& site = armed.fault->*member;
    if (site && call.moment == CallMoment::request && is_of(*site, call) && --armed.left == 0) {
      armed.call = call.id;
    }
    if (armed.call == call.id && site->moment == call.moment) {
      due.push_back(number);
    }
  }
  for (const std::size_t number : due) {
    waiting.erase(number);
  }
  return due;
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
