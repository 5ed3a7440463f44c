// Turns a run that has failed in a search into the result of that search.
#pragma once

#include "traces/commands/prove/prover.h"

namespace commands {

struct Counterexample {
  const traces::Trace& recipe;
  std::string when;  // such as "without any fault"
  std::string kind;  // with which the name of its file begins
};

// Makes the run again from its start, as `replay` will, and saves and explains its trace.
void add_counterexample(const System& system, const Proving& how, const Counterexample& found,
                        Proof& proof);

}  // namespace commands
