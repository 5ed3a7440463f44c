// Applies the faults that name calls, as rules of simnet::CallFaults on each of their hosts.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "faults/fault.h"
#include "simnet/call_faults.h"
#include "simnet/world.h"

namespace faults {

class FailingCalls {
 public:
  // From now on they fail. REQUIRES: the fault has `calls`; the world outlives this.
  FailingCalls(const Fault& fault, simnet::World& world);

  void end();
  std::uint64_t failures() const;

 private:
  std::vector<std::pair<simnet::CallFaults*, simnet::CallFaults::RuleId>> rules_;
};

}  // namespace faults
