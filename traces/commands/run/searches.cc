#include "traces/commands/run/searches.h"

#include <filesystem>

#include "properties/engine/runs/exit_code.h"
#include "properties/engine/search/seeds/seeds.h"
#include "properties/engine/search/seeds/tally.h"
#include "properties/engine/trace/writer.h"
#include "system/text/text.h"
#include "traces/findings/known_findings.h"
#include "traces/terminal/progress.h"

namespace commands {
namespace {

// `on_run` may be empty.
search::Swept sweep_of_first_run(const fuzz::Result& result, const search::OnRun& on_run) {
  fuzz::Done done;
  done.first.task.seed = 1;
  done.first.result = result;
  std::vector<fuzz::Failure> failures = failures_of(done);
  if (on_run) {
    on_run(done, failures);
  }
  search::Tally tally;
  tally.add(done, failures);
  search::Swept swept = tally.swept();
  swept.found_by = kFirstRun;
  for (search::Finding& finding : swept.findings) {
    finding.found_by = kFirstRun;
  }
  return swept;
}

// A few seeds may all lack a fault that takes effect, and a verdict must not rest on that chance.
void go_on_until_a_fault(const SweptSystem& tested, const RunOptions& options,
                         search::SweepOptions how, const search::OnRun& on_run,
                         search::Swept& swept) {
  constexpr std::uint64_t kMostSeeds = 20;
  fuzz::Evidence evidence = tested.system.about.baseline.evidence;
  evidence.note_faults(swept.faults);
  if (options.has_no_faults || tested.plan ||
      !has_kind(evidence.conclusion(kHolds).gaps, traces::BlindSpot::Kind::no_fault)) {
    return;
  }
  while (swept.seeds < kMostSeeds && swept.faults == 0 && swept.findings.empty() &&
         !terminal::interrupted()) {
    how.first = ++how.last;
    ++swept.seeds;
    add(swept, search::sweep(tested.seeds, how, on_run));
  }
}

// By default they come only before a search, and not before seeds that somebody has named. Null:
// none of them fails.
std::optional<search::Swept> replay_stored_traces(const runs::System& system,
                                                  const RunOptions& options,
                                                  const search::SweepOptions& how,
                                                  std::vector<search::StoredTrace>& stored) {
  if (!system.about.project) {
    return std::nullopt;
  }
  std::error_code error;
  const bool has_usual = options.is_free_search && !options.has_no_faults &&
                         std::filesystem::exists(system.about.project->regressions, error);
  const std::string folder =
      options.regressions.value_or(has_usual ? system.about.project->regressions : "");
  if (folder.empty()) {
    return std::nullopt;
  }
  stored = search::retry_stored_traces(system,
                                       {.folder = folder,
                                        .findings = options.findings,
                                        .jobs = how.jobs == 0 ? terminal::processors() : how.jobs,
                                        .out = options.shown.json ? stderr : stdout});
  for (const auto& [file, now] : stored) {
    if (const std::optional<fuzz::Cause> cause = cause_of(now.trace.verdict);
        cause && now.result == search::Retried::Result::fails) {
      const std::string found_by = "the stored trace " + file;
      return search::Swept{.findings = {{.cause = *cause,
                                         .message = now.trace.verdict.message,
                                         .seeds = 1,
                                         .first = now.trace.seed,
                                         .traces = {traces::to_text(now.trace)},
                                         .found_by = found_by}},
                           .found_by = found_by};
    }
  }
  return std::nullopt;
}

// The first failure ends the search, so there is no share that is done.
search::AimedSweep aim_with_progress(const runs::System& system, std::uint64_t most_runs,
                                     const search::SweepOptions& how, const search::OnRun& on_run) {
  terminal::ProgressLine line(false);
  const std::string limit = most_runs == UINT64_MAX ? "" : fmt::format(" of at most {}", most_runs);
  return search::aim_until_failure(
      system, most_runs, how, on_run, [&](const aim::Coverage& so_far) {
        if (so_far.aims > 0) {
          line.show(0, 0, fmt::format("{}{} aimed runs; {}", so_far.runs, limit, words_of(so_far)));
        }
      });
}

SweepResult search_until_failure(const SweptSystem& tested, const RunOptions& options,
                                 const search::SweepOptions& how, const search::OnRun& on_run) {
  SweepResult result;
  if (std::optional<search::Swept> regression =
          replay_stored_traces(tested.system, options, how, result.stored)) {
    result.swept = std::move(*regression);
    return result;
  }
  if (options.aimed_runs > 0 && tested.seeds.about.aiming) {
    result.aimed = aim_with_progress(tested.seeds, options.aimed_runs, how, on_run);
    if (!result.aimed->swept.findings.empty()) {
      result.swept = result.aimed->swept;
      return result;
    }
  }
  result.swept = search::sweep(tested.seeds, how, on_run);
  if (tested.missed && result.swept.seeds == how.last - how.first + 1) {
    std::ranges::move(tested.missed(result.swept), std::back_inserter(result.swept.missed));
  }
  if (result.aimed) {
    add(result.swept, result.aimed->swept);
  }
  return result;
}

}  // namespace

SweepResult run_searches(const SweptSystem& tested, const RunOptions& options,
                         const search::SweepOptions& how, const search::OnRun& on_run) {
  const runs::Baseline& baseline = tested.system.about.baseline;
  if (const std::optional<fuzz::Failure>& failure = baseline.set_up_failure) {
    const search::Finding finding{
        .cause = failure->cause, .message = failure->message, .seeds = 1, .first = 1, .traces = {}};
    return {.swept = {.seeds = 1, .findings = {finding}}};
  }
  if (baseline.failed_run && options.is_free_search) {
    return {.swept = sweep_of_first_run(*baseline.failed_run, on_run)};
  }
  if (!baseline.failed_run && baseline.evidence.tests_nothing()) {
    return {};
  }
  SweepResult result = search_until_failure(tested, options, how, on_run);
  if (baseline.failed_run) {
    add(result.swept, sweep_of_first_run(*baseline.failed_run, {}));
  }
  go_on_until_a_fault(tested, options, how, on_run, result.swept);
  return result;
}

}  // namespace commands
