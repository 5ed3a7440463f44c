// The quick proofs with which a campaign begins, because they find the most for each second.
#pragma once

#include "traces/commands/fuzz_options.h"
#include "traces/commands/systems.h"

namespace commands {

// The fuzz::Cause::place of a counterexample. Its file is no trace, and its diagnostics explain it.
inline constexpr const char* kPlaceOfProofs = "prove";

// Only an aimed campaign of the default scenarios has them, and they get a quarter of its time at
// most. They end at the first counterexample, which becomes a finding.
void prove_first(const Chosen& chosen, const FuzzOptions& options, fuzz::Fuzzer& fuzzer);

}  // namespace commands
