// Checks a set that only grows, as in Jepsen's set workloads: `add` v and `read` -> #{v ...}.
//
// No search is needed. Of two reads one must have all that the other has, so they have an order,
// and each element was added right before the first read that has it. The history is linearizable
// if and only if that order respects real time.
#pragma once

#include "properties/linearizability/witness.h"

namespace linearizability {

// `operations`: those of one object. Null: they are linearizable. Errors: InputError.
std::optional<Witness> check_set(const Value& initial, const Operations& operations,
                                 const std::string& file);

}  // namespace linearizability
