#include "traces/commands/first_proofs.h"

#include <algorithm>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/hang_limit.h"
#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/machine.h"
#include "properties/engine/processes/this_program.h"
#include "system/text/json_text.h"
#include "system/text/text.h"
#include "traces/findings/trace_files.h"
#include "traces/terminal/words.h"

namespace commands {
namespace {

constexpr std::int64_t kLongestProving_s = 60;

// What a campaign needs of a search::Proof.
struct ProofOutcome {
  bool passes = false;  // and is complete
  bool has_died = false;
  std::string bounds;
  std::string property;
  std::string message;
  std::string explanation;
  std::string file;
};

// In a process of its own, because a proof runs the code under test.
ProofOutcome prove_apart(const std::function<search::Proof()>& prove, std::size_t jobs) {
  const auto work = [&] {
    search::Proof proof;
    try {
      proof = prove();
    } catch (const faults::InputError&) {  // a file that is no counterexample
      proof.code = input::kInconclusive;
    }
    return traces::dumped({{"passes", proof.code == input::kHolds},
                           {"bounds", proof.bounds},
                           {"property", proof.property},
                           {"message", proof.message},
                           {"explanation", proof.explanation},
                           {"file", proof.file}});
  };
  const auto limit_s =
      static_cast<unsigned>((kLongestProving_s * jobs) + runs::hang_limit().seconds());
  const std::optional<std::string> answer =
      traces::Apart(work, limit_s).wait_unless(terminal::interrupted);
  if (answer) {
    const faults::Json proof = faults::Json::parse(*answer);
    return {.passes = proof.at("passes"),
            .has_died = false,
            .bounds = proof.at("bounds"),
            .property = proof.at("property"),
            .message = proof.at("message"),
            .explanation = proof.at("explanation"),
            .file = proof.at("file")};
  }
  ProofOutcome outcome;
  outcome.has_died = !terminal::interrupted();
  outcome.message = "a proof has crashed or hung; `prove --only orders` repeats it";
  return outcome;
}

// False: it is no failure.
bool add_if_failure(const ProofOutcome& outcome, const FuzzOptions& options, fuzz::Fuzzer& fuzzer) {
  if (outcome.file.empty() && !outcome.has_died) {
    return false;
  }
  traces::say(options.out(), "Proof          {}\n", input::harmless(outcome.message));
  if (!outcome.has_died) {
    traces::say(options.out(), "  counterexample: {}, with {}\n", outcome.file, outcome.bounds);
  }
  const fuzz::Kind kind = outcome.has_died                    ? fuzz::Kind::crashed
                          : outcome.property.empty()          ? fuzz::Kind::aborted
                          : outcome.property.starts_with('L') ? fuzz::Kind::liveness_violated
                                                              : fuzz::Kind::safety_violated;
  fuzzer.add_counterexample({.cause = {.kind = kind,
                                       .property = outcome.property,
                                       .place = kPlaceOfProofs,
                                       .shape = fuzz::shape_of(outcome.message)},
                             .message = outcome.message,
                             .diagnostics = outcome.explanation,
                             .violated = outcome.property},
                            outcome.file);
  return true;
}

}  // namespace

void prove_first(const Chosen& chosen, const FuzzOptions& options, fuzz::Fuzzer& fuzzer) {
  constexpr std::uint64_t kMemory_bytes = 1'000'000'000;
  constexpr std::int64_t kLongestProving_us = kLongestProving_s * 1'000'000;
  if (!chosen.plan_quick_proofs ||
      options.scenario_names != options.system.about.scenario_names()) {
    return;
  }
  std::error_code no_folder;
  for (const std::string& file : trace_files_below(options.findings + "/prove", no_folder)) {
    if (add_if_failure(prove_apart([&] { return chosen.follow_path(file); }, 1), options, fuzzer)) {
      return;
    }
  }
  const fuzz::FuzzerOptions& campaign = options.fuzzer;
  if (campaign.search != fuzz::SearchMode::aimed || campaign.time_us == 0) {
    return;
  }
  const search::Proving how{
      .jobs = campaign.pool.jobs,
      .shard = {.index = campaign.schedule.shard, .count = campaign.schedule.shards},
      .deadline_us = terminal::monotonic_us() + std::min(campaign.time_us / 4, kLongestProving_us),
      .memory_bytes = kMemory_bytes,
      .findings = options.findings};
  const search::ProofPlan plan = chosen.plan_quick_proofs(options.system, how);
  std::size_t proved = 0;
  for (const auto& prove : plan.interleavings) {
    const ProofOutcome outcome = prove_apart(prove, how.jobs);
    if (add_if_failure(outcome, options, fuzzer)) {
      return;
    }
    proved += outcome.passes ? 1 : 0;
  }
  traces::say(options.out(),
              "Proofs         {} of {} small searches of all interleavings are complete and pass\n",
              proved, plan.interleavings.size());
}

bool passes_on_path(const std::string& file) {
  const std::optional<std::string> lines = traces::output_of(
      {terminal::this_program().string(), "replay", "--json", file}, runs::hang_limit().seconds());
  const std::string text = lines.value_or("");
  const faults::Json end =
      faults::Json::parse(text.substr(text.rfind('\n', text.size() - 2) + 1), nullptr, false);
  return end.is_object() && end.value("holds", false);
}

}  // namespace commands
