// The keys `checks`, `tables` and `rest` of x-drawproof. Errors: faults::InputError.
#pragma once

#include "traces/compose/project/value.h"

namespace compose {

void read_row_checks(const Value& keys, Project& project);
// Sets Project::passwords, and refuses a `database` that is no service. REQUIRES: the services have
// been read.
void complete_row_checks(const std::vector<Secret>& secrets, Project& project);

}  // namespace compose
