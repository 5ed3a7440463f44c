// Histories as JSON lines: one event per line,
//   {"process":0,"type":"invoke","f":"write","key":"x","value":3}
// Blank lines are skipped. docs/how-to/check-a-history.md documents the members.
#pragma once

#include <string_view>

#include "properties/linearizability/history.h"

namespace linearizability {

// How deep the values of one event may be nested. No history needs more.
inline constexpr int kDepthLimit = 32;

// Reads one JSON document. Errors: InputError, whose text begins with `where`.
Value parse_json(std::string_view text, const std::string& where);

// Errors: InputError.
History read_jsonl(std::string_view text, const HistoryOptions& options);

}  // namespace linearizability
