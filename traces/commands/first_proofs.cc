#include "traces/commands/first_proofs.h"

#include "properties/engine/processes/machine.h"
#include "system/text/text.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

fuzz::Failure failure_in(const search::Proof& proof) {
  const fuzz::Kind kind = proof.property.empty()            ? fuzz::Kind::aborted
                          : proof.property.starts_with('L') ? fuzz::Kind::liveness_violated
                                                            : fuzz::Kind::safety_violated;
  return {.cause = {.kind = kind,
                    .property = proof.property,
                    .place = kPlaceOfProofs,
                    .shape = fuzz::shape_of(proof.message)},
          .message = proof.message,
          .diagnostics = proof.explanation,
          .violated = proof.property};
}

}  // namespace

void prove_first(const Chosen& chosen, const FuzzOptions& options, fuzz::Fuzzer& fuzzer) {
  constexpr std::uint64_t kMemory_bytes = 1'000'000'000;
  const fuzz::FuzzerOptions& campaign = options.fuzzer;
  if (!chosen.plan_quick_proofs || campaign.search != fuzz::SearchMode::aimed ||
      campaign.time_us == 0 || options.scenario_names != options.system.about.scenario_names()) {
    return;
  }
  const search::Proving how{
      .jobs = campaign.pool.jobs,
      .shard = {.index = campaign.schedule.shard, .count = campaign.schedule.shards},
      .deadline_us = terminal::monotonic_us() + (campaign.time_us / 4),
      .memory_bytes = kMemory_bytes,
      .findings = options.findings};
  const search::ProofPlan plan = chosen.plan_quick_proofs(options.system, how);
  std::size_t proved = 0;
  for (const auto& prove : plan.interleavings) {
    const search::Proof proof = prove();
    if (!proof.file.empty()) {
      traces::say(options.out(), "Proof          {}: {}\n  counterexample: {}\n", proof.bounds,
                  input::harmless(proof.message), proof.file);
      fuzzer.add_counterexample(failure_in(proof), proof.file);
      return;
    }
    proved += proof.code == input::kHolds ? 1 : 0;
  }
  traces::say(options.out(),
              "Proofs         {} of {} small searches of all interleavings are complete and pass\n",
              proved, plan.interleavings.size());
}

}  // namespace commands
