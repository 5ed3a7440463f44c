// The kinds of calls that the lottery makes, for the faults that strike by kind
// (simnet/call_faults.h).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "faults/swarm.h"
#include "properties/lottery/universe/scenario.h"

namespace properties {

// A simnet::CallNamer. Besides those of HTTP it names calls to the ledger: "read due", or "propose
// pay" for each of the commands.
std::string name_call(std::uint16_t port, std::string_view bytes);

// Those that this scenario can make. Each list belongs to one piece of work.
std::vector<faults::CallTarget> network_calls_of(const Scenario& scenario);
std::vector<faults::CallTarget> disk_calls_of(const Scenario& scenario);

// Those of the network calls that make and record payments.
std::vector<faults::CallTarget> money_calls_of(const Scenario& scenario);

}  // namespace properties
