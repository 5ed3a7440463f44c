// Finds the first event at which two runs of a setup differ.
#pragma once

#include "traces/trial/engine/setup.h"

namespace trial {

// As the released functions of this name (traces/trial/parting.h).
std::string parting(const Setup& setup, std::uint64_t seed);
std::string parting(const Setup& setup, const traces::Trace& a, const traces::Trace& b);

}  // namespace trial
