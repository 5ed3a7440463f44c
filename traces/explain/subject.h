// What a failure is about: the ids of one order, payment or customer.
#pragma once

#include <span>

#include "traces/explain/run.h"

namespace run_diff {

// The ids that are particular to these calls and to their requests.
Ids ids_at(const Run& run, std::span<const std::size_t> calls);

// Adds those that belong to them, as a payment belongs to an order. An id belongs to another one if
// the groups of calls (run.h) that have it seldom have a different id of the other's kind.
Ids with_related_ids(const Run& run, Ids ids);

// For each call, whether its group has one of the ids in a call that is no list.
std::vector<bool> calls_about(const Run& run, const Ids& ids);

}  // namespace run_diff
