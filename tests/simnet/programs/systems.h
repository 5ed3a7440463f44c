// Systems that are made of Debian's programs. Their scripts and configurations are in files/.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "faults/fault.h"
#include "simnet/guests/program.h"

namespace programs {

// A machine prints "ok ..." for what works, "wrong: ..." for a broken promise, and events of a
// history of registers as JSON.
struct System {
  using Machines = std::map<std::string, guests::Program>;

  std::string promise;
  Machines servers;
  Machines clients;  // only faults of the network strike them
  std::vector<faults::Kind> faults;
  int lasts_s = 15;
  int calm_s = 10;
  simnet::DiskOptions disk = {};  // of the servers
};

std::map<std::string, System> all_systems();

}  // namespace programs
