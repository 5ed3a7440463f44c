// The trace of a planted bug fails only in a program with that bug, so its note names the bug.
#pragma once

#include <string>

#include "properties/engine/trace/trace.h"

namespace cli {

// The note for the traces of this program: "planted bug M25" if it is called drawproof-M25 or
// property_tests-M25, and otherwise empty.
std::string planted_note();

// The command that shows the bug of this trace, such as "tests/demo M25". Empty: the trace is of no
// planted bug, or of the one that this program has.
std::string demo_of(const traces::Trace& trace);

}  // namespace cli
