// One search through all orders of events, with its limits, its scope and its counterexample.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>

#include "traces/commands/prove/prover.h"
#include "traces/lottery/purchases/bounds.h"

namespace cli {

// The types of the ledger's commands that are not among these kinds of events.
std::vector<std::string> commands_left_out(const std::set<std::string>& kinds);

// `kinds`: those of the events of earlier searches, to which this one adds its own. `checks_size`:
// first find out whether it can fit, which takes some seconds. Ownership: `how` and `system`
// outlive the result. Errors: faults::InputError if it cannot.
std::function<commands::Proof()> search_of_orders(const purchases::Bounds& bounds,
                                                  const commands::System& system,
                                                  const commands::Proving& how,
                                                  std::shared_ptr<std::set<std::string>> kinds,
                                                  bool checks_size);

}  // namespace cli
