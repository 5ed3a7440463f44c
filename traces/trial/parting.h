// Finds the event at which two runs part.
#pragma once

#include <cstdint>
#include <string>

#include "traces/trace.h"
#include "traces/trial/trial.h"

namespace trial {

// Makes two runs of the seed again, each in a process of its own, the second with another memory
// layout, and names the first event that differs, on both sides.
std::string parting(const Trial& trial, std::uint64_t seed);

// The same for the runs of two traces. Empty: they are the same, event by event.
std::string parting(const Trial& trial, const traces::Trace& a, const traces::Trace& b);

}  // namespace trial
