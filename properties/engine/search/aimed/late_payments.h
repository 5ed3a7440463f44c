// Aims that let a payment arrive after a lease has ended, such as the hold of a seat. Half of the
// clients are kept away until then too, so that they can take what the lease has set free.
#pragma once

#include <vector>

#include "properties/engine/search/aimed/aims.h"

namespace aim {

// `seen`: of a run without faults.
std::vector<Aim> aims_at_late_payments(const Seen& seen, const Targets& targets);

}  // namespace aim
