// Parses lengths of time as people type them.
#pragma once

#include <cstdint>
#include <string>

namespace input {

// Returns microseconds for a text such as "90s", "10m", "1h30m" or "1500ms": numbers with h, m, s
// or ms, each unit at most once and larger ones first. The result is more than 0 and at most 365
// days. Errors: InputError, which names `option`.
std::int64_t parse_duration(const std::string& text, const std::string& option);

}  // namespace input
