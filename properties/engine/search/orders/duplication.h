// The fault that sends the duplicate of a request, for a group of the two.
#pragma once

#include <optional>

#include "properties/engine/observed/record.h"
#include "properties/engine/observed/targets.h"

namespace search {

// Null: the group has no duplicate, or the aimed search would not repeat that request either.
std::optional<faults::Fault> duplication_in(const orders::Group& group,
                                            const aim::Targets& targets);

}  // namespace search
