// The date at which a run begins, in seconds since 1970.
#pragma once

#include <chrono>
#include <string>

#include "traces/compose/project/value.h"

namespace compose {

// "2027-03-01", or with a time as in RFC 3339. Errors: faults::InputError.
std::chrono::seconds read_date(const Value& given);

// "2027-03-01T12:00:00Z"
std::string date_text(std::chrono::seconds date);

}  // namespace compose
