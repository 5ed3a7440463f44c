// One search through all orders of events, with its limits, its scope and its counterexample.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "properties/engine/runs/system.h"
#include "properties/engine/search/proving.h"
#include "properties/lottery/purchases/bounds.h"

namespace cli {

// What `prove` searches when it is given no bounds.
std::vector<purchases::Bounds> default_bounds();

// Those for one buyer that find the most for their cost, the cheapest first. Ownership: `how` and
// `system` outlive the result.
search::ProofPlan quick_proofs(const runs::System& system, const search::Proving& how);

// The commands of the ledger that are not among these kinds of events (purchases::kind_of()).
std::vector<std::string> events_left_out(const std::set<std::string>& kinds);

// `checks_size`:
// first find out whether it can fit, which takes some seconds. Ownership: `how` and `system`
// outlive the result. Errors: faults::InputError if it cannot.
std::function<search::Proof()> search_of_orders(const purchases::Bounds& bounds,
                                                const runs::System& system,
                                                const search::Proving& how, bool checks_size);

}  // namespace cli
