#include "traces/findings/known_findings.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>

#include "traces/terminal/system_words.h"
#include "traces/findings/trace_files.h"
#include "traces/terminal/words.h"
#include "traces/fuzz/reports.h"
#include "properties/engine/trace/reader.h"
#include "properties/engine/search/search.h"
#include "properties/engine/search/seeds/sweep.h"
#include "traces/findings/retry.h"
#include "properties/engine/runs/exit_code.h"
#include "properties/engine/processes/interrupt.h"
#include "properties/engine/processes/this_program.h"
#include "system/text/text.h"
#include "properties/engine/trace/writer.h"

namespace commands {
namespace {

using search::Retried;

void set_failure(fuzz::FindingView& view, const fuzz::Cause& cause, const std::string& message) {
  view.cause = cause;
  view.message = message;
}

// What the trace says of itself. Null: it is of no failure.
std::optional<KnownFinding> recorded_in(const runs::System& system, const std::string& file,
                                        const traces::Trace& trace) {
  KnownFinding known;
  fuzz::FindingView& view = known.examined.finding;
  view.earlier = true;
  view.trace = file;
  view.build = trace.made_by.version + " " + trace.made_by.commit;
  view.smallest = {trace.scenario.value("name", std::string()), trace.seed};
  view.first = {view.smallest};
  view.scenarios = {view.smallest.scenario};
  view.count = 1;
  std::ifstream mark(fixed_mark_of(file));
  std::getline(mark, known.fixed_by);
  std::getline(mark, known.fingerprint);
  if (const std::optional<fuzz::Cause> cause = cause_of(trace.verdict)) {
    set_failure(view, *cause, trace.verdict.message);
    known.examined.causes.push_back(*cause);
  } else if (is_of_non_determinism(file)) {
    view.cause.kind = fuzz::Kind::non_determinism;
  } else {
    return std::nullopt;
  }
  if (whole_file(file) != file) {
    try {
      const traces::Trace whole = system.read(whole_file(file));
      if (const std::optional<fuzz::Cause> cause = cause_of(whole.verdict)) {
        known.examined.causes.push_back(*cause);
      }
    } catch (const faults::InputError&) {
      // Only the small one was kept.
    }
  }
  return known;
}

struct KnownTrace {
  KnownFinding finding;
  traces::Trace trace;
  // False for a trace that has held last time. retry_known() makes its only run.
  bool needs_run = true;
};

// `result`: null if the run crashed or took too long.
void judge_known(KnownTrace& known, const std::optional<traces::Trace>& result) {
  fuzz::Examined& examined = known.finding.examined;
  const std::optional<fuzz::Cause> cause = result ? cause_of(result->verdict) : std::nullopt;
  const fuzz::Kind before = examined.finding.cause.kind;
  known.finding.now = result && !cause ? KnownFinding::Now::holds : KnownFinding::Now::fails;
  if (cause) {
    set_failure(examined.finding, *cause, result->verdict.message);
  } else if (!result && before != fuzz::Kind::crashed && before != fuzz::Kind::hung) {
    const std::string message = "it crashed or took too long";
    set_failure(examined.finding, {fuzz::Kind::crashed, "", "", message}, message);
  }
}

// An aimed run cannot be compared with what its seed draws: its scenario is a scene, or lasts
// longer. It is known by its faults, which are aimed ones and the scenario's own settings.
bool is_of_aimed_search(const traces::Trace& trace) {
  const auto is_aimed = [](const faults::Fault& fault) { return fault.at_call.has_value(); };
  return (trace.scenario.contains("scene") || std::ranges::any_of(trace.plan.faults, is_aimed)) &&
         std::ranges::all_of(trace.plan.faults, [&](const faults::Fault& fault) {
           return is_aimed(fault) || fault.kind == faults::Kind::setting;
         });
}

// Whether a campaign with these scenarios could make the run. `run` keeps its traces in the same
// folder, also those with a plan that nothing has to survive.
bool is_of_scenarios(const runs::System& system, const std::string& file, const std::string& folder,
                     const std::vector<std::string>& scenarios) {
  return std::ranges::any_of(scenarios, [&](const std::string& scenario) {
    if (std::filesystem::path(file).parent_path() != folder_of(folder, scenario)) {
      return false;
    }
    try {
      const traces::Trace whole = traces::read_trace_file(whole_file(file), system.about.reader);
      const traces::Trace drawn =
          runs::drawn_apart(*system.select({.scenarios = {scenario}}), {.seed = whole.seed});
      const bool is_branch = std::ranges::any_of(whole.tape, simnet::Tape::is_reseed);
      return is_of_aimed_search(whole) || (whole.scenario == drawn.scenario &&
                                           (is_branch || whole.plan.faults == drawn.plan.faults));
    } catch (const faults::InputError&) {
      return false;
    }
  });
}

void replace_trace(const fuzz::FindingView& finding, const traces::Trace& trace) {
  try {
    traces::save(trace, best_trace(finding), true, "--findings");
  } catch (const faults::InputError&) {
    // It is reported all the same, and `replay` finds that run again.
  }
}

// Runs each trace once, and decides in their order whether it still fails.
class KnownRuns final : public search::Search {
 public:
  KnownRuns(const runs::System& system, std::vector<KnownTrace> traces, std::size_t jobs, std::FILE* out,
            KnownFindings& known)
      : system_(system), traces_(std::move(traces)), jobs_(jobs), out_(out), known_(known) {}

  std::optional<runs::Recipe> next() override {
    while (started_ < traces_.size()) {
      if (const KnownTrace& each = traces_[started_++]; each.needs_run) {
        return runs::Replay{.trace = each.trace};
      }
    }
    return std::nullopt;
  }

  bool learn(const runs::Run& run) override {
    decide_those_without_run();
    decide(traces_[decided_++], &run);
    return true;
  }

  void decide_those_without_run() {
    while (decided_ < traces_.size() && !traces_[decided_].needs_run) {
      decide(traces_[decided_++], nullptr);
    }
  }

 private:
  void decide(KnownTrace& each, const runs::Run* run) {
    // A trace of other hosts has none.
    const bool has_verdict = run != nullptr && (run->has_died() || run->trace);
    if (terminal::interrupted() || (!has_verdict && each.needs_run && !system_.about.project)) {
      return;
    }
    if (has_verdict) {
      judge_known(each, run->trace);
    }
    if (each.finding.now != KnownFinding::Now::fails) {
      // No run can show any more what it needed. Shrinking has left these.
      if (fuzz::Examined& it = each.finding.examined; whole_file(it.finding.trace) != it.finding.trace) {
        it.needed = fuzz::kinds_and_roles(each.trace.plan);
      }
      if (const auto failing = retry_known(system_, each.trace, jobs_, each.finding)) {
        replace_trace(each.finding.examined.finding, *failing);
      }
    }
    ++known_.tried;
    if (known_.all.emplace_back(each.finding).now != KnownFinding::Now::fails) {
      return;
    }
    const fuzz::FindingView& failing = known_.failing.emplace_back(each.finding.examined.finding);
    known_.code = terminal::worse(terminal::exit_code(failing.cause.kind), known_.code);
    if (out_ != nullptr) {
      traces::say(out_, "Still fails    {}: {}\n", failing.trace,
                  run != nullptr && run->has_died() ? failing.message : fuzz::rule_of(failing));
    }
  }

  const runs::System& system_;
  std::vector<KnownTrace> traces_;
  const std::size_t jobs_;
  std::FILE* const out_;
  KnownFindings& known_;
  std::size_t started_ = 0;
  std::size_t decided_ = 0;
};

}  // namespace

std::string folder_of(const std::string& findings, const std::string& scenario) {
  // If the scenario is a file, the folder has its name without path and ending.
  return std::filesystem::path(findings) / std::filesystem::path(scenario).stem();
}

std::optional<fuzz::Cause> cause_of(const traces::Verdict& verdict) {
  if (verdict.outcome == traces::Outcome::aborted && !verdict.whole && verdict.digest == 0) {
    // Its process died (runs::trace_of_dead).
    return fuzz::Cause{fuzz::kind_of_death(verdict), "", "", fuzz::shape_of(verdict.message)};
  }
  fuzz::Ending ending;
  ending.result = runs::result_of(verdict, {}, false, nullptr);
  const std::optional<fuzz::Failure> failure = failure_of(ending);
  return failure ? std::optional(failure->cause) : std::nullopt;
}

std::optional<traces::Trace> retry_known(const runs::System& system, const traces::Trace& trace,
                                         std::size_t jobs, KnownFinding& known) {
  fuzz::FindingView& finding = known.examined.finding;
  const Retried now = search::retry(system, trace, jobs, known.fingerprint);
  known.fingerprint = now.fingerprint;
  if (now.result != Retried::Result::fails) {
    finding.retried = now.why;
    known.now = now.result == Retried::Result::fixed            ? KnownFinding::Now::holds
                : now.result == Retried::Result::not_reproduced ? KnownFinding::Now::not_reproduced
                                                                : KnownFinding::Now::untried;
    return std::nullopt;
  }
  known.now = KnownFinding::Now::fails;
  set_failure(finding, cause_of(now.trace.verdict).value_or(finding.cause),
              now.trace.verdict.message);
  return now.trace;
}

std::set<std::string> KnownFindings::outdated() const {
  std::set<std::string> files;
  for (const KnownFinding& each : all) {
    if (each.now == KnownFinding::Now::holds || each.now == KnownFinding::Now::not_reproduced) {
      files.insert({each.examined.finding.trace, whole_file(each.examined.finding.trace)});
    }
  }
  return files;
}

KnownFindings try_known_findings(const runs::System& system, const std::string& folder, std::size_t jobs,
                                 std::FILE* out, const KnownChoice& choice) {
  KnownFindings known;
  std::vector<KnownTrace> to_try;
  std::error_code no_folder;
  for (const std::string& file : trace_files_below(folder, no_folder)) {
    if (terminal::interrupted()) {
      break;
    }
    try {
      traces::Trace trace = system.read(file);
      const bool is_own = !system.about.commit.empty() && trace.made_by.commit == system.about.commit;
      const std::optional<KnownFinding> finding = recorded_in(system, file, trace);
      if (!finding || choice.except.contains(whole_file(file))) {
        continue;
      }
      // One run cannot show that two differ, and this commit would only hang again.
      if (trace.verdict.outcome == traces::Outcome::holds ||
          (is_own && (finding->examined.finding.cause.kind == fuzz::Kind::hung ||
                      !is_of_scenarios(system, file, folder, choice.scenarios)))) {
        known.all.push_back(*finding);
        continue;
      }
      to_try.push_back({*finding, std::move(trace), finding->fingerprint.empty()});
    } catch (const faults::InputError&) {
      // Another JSON file, or a trace of an older format.
    }
  }
  KnownRuns known_runs(system, std::move(to_try), jobs, out, known);
  runs::Queue queue(system, {.jobs = jobs});
  search::run(known_runs, queue);
  known_runs.decide_those_without_run();
  if (known.tried > 0 && out != nullptr) {
    traces::say(out, "Known findings {} tried again, {} still fail\n", known.tried,
                known.failing.size());
    std::fflush(out);
  }
  return known;
}

std::string fixer_of(const runs::System& system) {
  return input::harmless(build_of(system.about) + " " + terminal::commit_in_ci());
}

// A mark that cannot be written only makes the next campaign report the fix again.
void remember_fixes(const runs::System& system, const KnownFindings& known,
                    const fuzz::Overview& overview) {
  std::error_code error;
  for (const fuzz::FindingView& failing : known.failing) {
    std::filesystem::remove(fixed_mark_of(failing.trace), error);
  }
  const auto for_traces = [](const std::vector<fuzz::FindingView>& findings, const auto& visit) {
    for (const fuzz::FindingView& finding : findings) {
      if (!finding.trace.empty()) {
        visit(finding.trace);
      }
      for (const fuzz::FindingView& other : finding.merged) {
        if (!other.trace.empty()) {
          visit(other.trace);
        }
      }
    }
  };
  std::map<std::string, std::string> fixers;  // by trace
  for_traces(overview.fixed, [&](const std::string& file) { fixers[file] = fixer_of(system); });
  std::map<std::string, std::string> fingerprints;
  for (const KnownFinding& each : known.all) {
    if (const std::string& file = each.examined.finding.trace; !each.fingerprint.empty()) {
      fixers.try_emplace(file, each.fixed_by);
      fingerprints[file] = each.fingerprint;
    }
  }
  for (const auto& [file, fixer] : fixers) {
    const std::string& fingerprint = fingerprints[file];
    std::ofstream(fixed_mark_of(file)) << fixer << "\n" << fingerprint << (fingerprint.empty() ? "" : "\n");
  }
  for_traces(overview.findings,
             [&](const std::string& file) { std::filesystem::remove(fixed_mark_of(file), error); });
}

}  // namespace commands
