// Dates and times as RFC 3339 and SQL write them.
#pragma once

#include <chrono>
#include <optional>
#include <string_view>

namespace input {

// Reads "2027-03-01", "2027-03-01 12:00" or "2027-03-01T12:00:05.5+02:00". Without an offset the
// time is in UTC. Returns the time since 1970. Null: the text is something else.
std::optional<std::chrono::microseconds> parse_date(std::string_view text);

}  // namespace input
