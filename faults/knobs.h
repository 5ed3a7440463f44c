// Faults that change a property of which a host has only one: the rate of its clock, the cost of
// its tasks, the faults of its disk. Several of these faults may overlap. Whenever one begins or
// ends, the property is therefore computed anew from its original value and all active faults. If
// each fault undid its own change, the result would depend on the order in which they end.
//
// Drifts, costs and rates add up. A disk is as slow as the slowest fault makes it, and its stalls
// are as long as the longest. A wall clock stands still while any fault freezes it.
//
// Limits: the original value is read once per host, when its first such fault begins. What somebody
// else sets later is overwritten.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "faults/fault.h"
#include "simnet/host.h"

namespace faults {

// The active faults of one host, in plan order. A fault that names the host twice appears once.
using UnderWay = std::vector<const Fault*>;

class Knobs {
 public:
  // Whether faults of this kind act through this class.
  static bool turns(Kind kind);

  // Call when a fault of `kind` has begun or ended on the host. `under_way` has all active faults
  // of the host, of every kind.
  void turn(simnet::Host& host, Kind kind, const UnderWay& under_way);

 private:
  struct Before {
    std::int64_t drift_ppm = 0;
    simnet::Duration task_cost{};
  };

  void turn_clock(simnet::Host& host, Kind kind, const UnderWay& under_way);
  void turn_disk(simnet::Host& host, Kind kind, const UnderWay& under_way);
  const Before& before(const simnet::Host& host);

  std::map<simnet::HostId, Before> before_;
  std::map<simnet::HostId, simnet::DiskFaults> disks_before_;
  std::set<simnet::HostId> damaged_;  // by write faults; the damage outlasts them
};

}  // namespace faults
