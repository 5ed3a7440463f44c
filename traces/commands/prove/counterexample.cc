#include "traces/commands/prove/counterexample.h"

#include "properties/engine/runs/exit_code.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/causes/experiments.h"
#include "traces/commands/explain.h"
#include "traces/terminal/words.h"

namespace commands {

search::Proof with_counterexample(const runs::System& system, const search::Proving& how,
                                  search::Searched searched) {
  search::Proof proof = std::move(searched.proof);
  if (!searched.counterexample) {
    return proof;
  }
  const auto& [recipe, when, kind, bounds] = *searched.counterexample;
  const std::optional<traces::Trace> trace = run_again(system, recipe, {});
  if (how.stops(proof) && proof.code == kInterrupted) {
    return proof;
  }
  const traces::Verdict verdict = trace.value_or(recipe).verdict;
  const bool repeats = !trace || verdict.outcome != traces::Outcome::holds;
  proof.code = !trace    ? int{kAborted}
               : repeats ? terminal::exit_code(verdict.outcome)
                         : int{kNonDeterminism};
  proof.property = trace ? verdict.property : "";
  proof.message = when + ": " +
                  (!trace    ? "the run dies"
                   : repeats ? verdict.message
                             : "the run has failed once, and holds when it is made again");
  const std::string folder = how.findings + "/prove";
  const std::string file = fmt::format("{}/{}-{}.json", folder, kind,
                                       traces::hex(simnet::hash_bytes(bounds + when)).substr(0, 8));
  try {
    make_folder(folder, "--findings");
    traces::save(trace.value_or(recipe), file, true, "--findings");
  } catch (const faults::InputError& error) {  // the exit code must still be that of the failure
    traces::say(stderr, "{}: {}\n", system.about.name, error.what());
    return proof;
  }
  proof.file = file;
  proof.explanation = trace && repeats ? explained(system, *trace, proof.file) : "";
  proof.explanation +=
      fmt::format("Replay         {} replay {}\n", commands::quoted(system.about.program),
                  commands::quoted(proof.file));
  return proof;
}

}  // namespace commands
