// Finds the first event at which two runs of a setup differ.
#pragma once

#include "traces/trial/engine/setup.h"

namespace trial {

// Makes two runs of the seed again, each in a process of its own, the second with another memory
// layout, and names the first event that differs, on both sides.
std::string parting(const Setup& setup, std::uint64_t seed);
// The same for the runs of two traces. Empty: they are the same, event by event.
std::string parting(const Setup& setup, const traces::Trace& a, const traces::Trace& b);

}  // namespace trial
