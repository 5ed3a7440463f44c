// The words that say what a search of orders has shown, and what it rests on.
#pragma once

#include "traces/commands/prove/prover.h"

namespace search {

commands::Scope scope_of_orders(std::vector<std::string> checked,
                                const commands::OrderBounds& bounds);

// Sets the bounds of the proof.
void name_requests(commands::Proof& proof, const std::vector<std::string>& names,
                   const commands::Proving& how);

}  // namespace search
