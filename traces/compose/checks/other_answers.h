// Finds the requests that were turned down in words that only the application understands, such as
// "sold out" or {"status": "cancelled"} with the status 200. The sign is that a serial run has
// answered them in other words. Another serial run then tries whether they have had no effect.
#pragma once

#include <cstdint>
#include <map>

#include "traces/compose/checks/schedule.h"

namespace compose {

// A hash of an answer without its numbers, times and tokens.
std::uint64_t wording_of(int status, std::string_view body);

using Wordings = std::map<std::size_t, std::uint64_t>;  // by place in the schedule

enum class TurnedDown : std::uint8_t {
  none,
  untouched,  // no earlier try of it has written
  // An earlier try has written and then failed. The application may have undone that, and have kept
  // a record, such as a cancelled order.
  after_partial_try,
};

// Changes `schedule` so that one such request gets its answer, but neither it nor its failed tries
// take effect: the first after a partial try, or else the first of all. A later answer may differ
// only because of that request. `serial`: the answers of a run of `schedule`.
TurnedDown turn_down(Schedule& schedule, const Wordings& serial);

}  // namespace compose
