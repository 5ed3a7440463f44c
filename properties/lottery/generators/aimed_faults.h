// The aimed faults of generated cases. The aimed search learns its sites from a run. A generator
// cannot, so it draws from a table of the calls that move money or record that.
#pragma once

#include "properties/lottery/generators/case.h"

namespace properties {

faults::Fault fault_of(const parts::AimedFault& aimed, const Scenario& scenario);

}  // namespace properties
