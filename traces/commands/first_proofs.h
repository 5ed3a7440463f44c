// The quick proofs with which a campaign begins, because they find the most for each second.
#pragma once

#include "traces/commands/fuzz_options.h"
#include "traces/commands/systems.h"

namespace commands {

// The fuzz::Cause::place of a counterexample. Its file is no trace, and its diagnostics explain it.
inline constexpr const char* kPlaceOfProofs = "prove";

// A campaign of the default scenarios tries the counterexamples in its folder of findings again. If
// it is aimed and has a time limit, the proofs follow, for a quarter of that time at most. The
// first failure becomes a finding, and ends them.
void prove_first(const Chosen& chosen, const FuzzOptions& options, fuzz::Fuzzer& fuzzer);

// Whether this program passes on the path of a counterexample.
bool passes_on_path(const std::string& file);

}  // namespace commands
