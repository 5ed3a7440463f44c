#include "faults/calls.h"

#include <set>
#include <string>

#include "simnet/host.h"

namespace faults {

FailingCalls::FailingCalls(const Fault& fault, simnet::World& world) {
  const bool is_of_disk = fault.kind == Kind::disk_error;
  const simnet::CallRule rule{.calls = fault.calls,
                              .permille = static_cast<std::uint32_t>(fault.value),
                              .then = fault.then,
                              .loses_request = !is_of_disk && fault.variant == kLosesRequest,
                              .stall = std::chrono::milliseconds(fault.stall_ms)};
  for (const std::string& name : std::set(fault.hosts.begin(), fault.hosts.end())) {
    simnet::Host& host = *world.find(name);
    simnet::CallFaults& calls = is_of_disk ? host.disk_calls() : host.network_calls();
    rules_.emplace_back(&calls, calls.add(rule));
  }
}

void FailingCalls::end() {
  for (const auto& [calls, rule] : rules_) {
    calls->remove(rule);
  }
}

std::uint64_t FailingCalls::failures() const {
  std::uint64_t sum = 0;
  for (const auto& [calls, rule] : rules_) {
    sum += calls->failures(rule);
  }
  return sum;
}

}  // namespace faults
