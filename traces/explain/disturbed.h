// The calls that the faults of a run have met.
#pragma once

#include "traces/explain/run.h"

namespace run_diff {

struct Disturbance {
  enum class Kind : std::uint8_t { request_lost, answer_lost, request_late, answer_late };

  std::size_t call = 0;
  std::size_t span = 0;  // of the fault, in Story::spans
  Kind kind = Kind::request_lost;
  story::Time_us delay_us = 0;
};

// Later than any healthy network delivers.
inline constexpr story::Time_us kLate_us = 100'000;

// The calls that were lost or late while a fault was at one of their hosts, in their order.
std::vector<Disturbance> disturbances(const Run& run);

// The call that a fault with `at_call` has struck. story::kNobody: the span is no such fault, the
// call is a lock of SQLite, or it only sets the time for a much later strike.
std::size_t struck_call(const Run& run, const story::Span& fault);

}  // namespace run_diff
