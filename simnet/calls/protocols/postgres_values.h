// The values in PostgreSQL's Bind and DataRow. Binary integers, floats and booleans become text if
// their type is known. Other binary values stay bytes.
#pragma once

#include "simnet/calls/bytes.h"

namespace calls::postgres {

// Each list has at most kValuesLimit elements.
using Types = std::vector<std::uint32_t>;    // their OIDs
using Formats = std::vector<std::uint16_t>;  // 1 is binary. A single one counts for all values

Types take_parameter_types(Fields& body);
Types take_column_types(Fields& body);  // of a RowDescription
Formats take_formats(Fields& body);
Row take_values(Fields& body, const Formats& formats, const Types& types);

}  // namespace calls::postgres
