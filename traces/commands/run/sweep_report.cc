#include "traces/commands/run/sweep_report.h"

#include <algorithm>

#include "properties/engine/processes/interrupt.h"
#include "properties/engine/runs/exit_code.h"
#include "system/text/text.h"
#include "traces/commands/explain.h"
#include "traces/terminal/paper.h"
#include "traces/terminal/progress.h"
#include "traces/terminal/system_words.h"

namespace commands {
namespace {

constexpr std::size_t kExplained = 3;  // findings; the others are only named

// Keeps its traces and explains it. Programs take long to run, so of theirs it shrinks only the one
// with the fewest faults.
std::string explain_finding(const runs::System& system, std::vector<std::string> traces,
                            const RunOptions& options) {
  if (system.about.has_slow_runs() && !traces.empty()) {
    terminal::ProgressLine line(false);
    const bool shrinks = search_of(options.budget, "--explain").budget_s > 0;
    line.announce(0, 0,
                  shrinks ? "explaining the failure, which takes a run for each fault"
                          : "running the failure again, for its timeline");
    traces = {*std::ranges::min_element(traces, {}, [&](const std::string& text) {
      return system.parse(text).plan.faults.size();
    })};
  }
  return keep_and_explain(system, traces, options.findings,
                          search_of(options.budget, "--explain", options.sweep.jobs),
                          options.shown.json);
}

// Its run would hang or crash again, so it is not explained. Returns the file; empty: none.
std::string keep_trace_of_dead(const runs::System& seeds, const runs::System& system,
                               const search::Finding& finding, const RunOptions& options,
                               const std::optional<search::AimedSweep>& aimed) {
  if (finding.cause.kind != fuzz::Kind::hung && finding.cause.kind != fuzz::Kind::crashed) {
    return {};
  }
  const std::string text =
      aimed && !aimed->swept.findings.empty()
          ? aimed->trace_of_dead
          : runs::trace_of_dead(seeds, {.seed = finding.first}, finding.message);
  return text.empty() ? "" : keep_trace(system, system.parse(text), options.findings);
}

std::string row_of_command(const runs::Description& system, const search::Finding& finding,
                           const RunOptions& options) {
  const std::string command =
      command_for_seed(system, system.scenarios.front().name, finding.first, finding.cause.kind) +
      (options.has_no_faults ? " --no-faults" : "") +
      (options.plan_file.empty() ? "" : " --plan " + quoted(options.plan_file)) +
      (options.workload_file.empty() ? "" : " --workload " + quoted(options.workload_file));
  return note_line("Run it again", command) + "\n";
}

// Empty: the system has no catalogue of properties.
std::string row_of_properties(const runs::Description& system, const search::Swept& swept,
                              bool is_verbose) {
  if (system.properties.empty() || !swept.unchecked) {
    return {};
  }
  const std::size_t all = system.properties.size();
  const std::string names =
      is_verbose && !swept.unchecked->empty()
          ? fmt::format("Never checked  {}\n", fmt::join(*swept.unchecked, " "))
          : "";
  return fmt::format("Properties     {} of {} had something to check\n{}",
                     all - swept.unchecked->size(), all, names);
}

faults::Json report_findings(const runs::System& seeds, const runs::System& system,
                             const search::Swept& swept, const RunOptions& options,
                             const std::optional<search::AimedSweep>& aimed) {
  faults::Json all = faults::Json::array();
  for (const search::Finding& finding : swept.findings) {
    const std::string property =
        finding.cause.property.empty() ? "" : label_of(system.about, finding.cause.property) + ": ";
    if (!options.shown.json) {
      const std::string where = finding.found_by.empty()
                                    ? fmt::format("{} of {} seeds, the first is {}", finding.seeds,
                                                  swept.seeds, finding.first)
                                    : "Found by " + finding.found_by;
      traces::say("{}: {}\n", where, terminal::harmless(property + finding.message));
      traces::say("{}\n",
                  finding.found_by.empty() ? row_of_command(system.about, finding, options) : "");
    }
    (void)std::fflush(stdout);
    std::string file;
    std::string why;
    if (!options.findings.empty() && finding.cause.kind != fuzz::Kind::unsupported) {
      file = keep_trace_of_dead(seeds, system, finding, options, aimed);
      if (all.size() < kExplained) {
        why = explain_finding(system, finding.traces, options);
      } else if (!finding.traces.empty()) {
        file = keep_trace(system, system.parse(finding.traces.front()), options.findings);
      }
    }
    if (!file.empty() && !options.shown.json) {
      traces::say("Trace          {}\n\n", file);
    }
    traces::say("{}", why.empty() || options.shown.json ? "" : why + "\n");
    const faults::Json explained = faults::Json::parse(why, nullptr, false);
    all.push_back({{"kind", to_string(finding.cause.kind)},
                   {"property", finding.cause.property},
                   {"message", finding.message},
                   {"seeds", finding.seeds},
                   {"first", finding.first},
                   {"explanation", explained.is_object() ? explained : faults::Json()}});
    if (!finding.found_by.empty()) {
      all.back()["found_by"] = finding.found_by;
    }
    if (!file.empty()) {
      all.back()["trace"] = file;
    }
  }
  return all;
}

faults::Json violated_json(const search::Swept& swept) {
  return traces::json_list(swept.violated, [](const auto& it) -> faults::Json {
    return {{"property", it.first}, {"seeds", it.second.seeds}, {"first", it.second.first}};
  });
}

std::string seeds_in_words(const search::Swept& swept, const SweepEnd& end) {
  if (swept.seeds >= end.seeds_asked) {
    return std::to_string(swept.seeds);
  }
  if (swept.seeds == 0 && !swept.findings.empty()) {
    return "none, because an earlier run has failed; done";
  }
  if (swept.seeds == 0 && !terminal::interrupted()) {
    return "none, because this set-up can test nothing; done";
  }
  return fmt::format("{} of {}{}", swept.seeds, end.seeds_asked,
                     terminal::interrupted() ? ", interrupted," : "");
}

}  // namespace

int report_sweep(const SweptSystem& tested, const RunOptions& options, const SweepResult& result,
                 const SweepEnd& end) {
  const runs::System& system = tested.system;
  const search::Swept& swept = result.swept;
  const auto& stored = result.stored;
  const auto& aimed = result.aimed;
  const faults::Json findings = report_findings(tested.seeds, system, swept, options, aimed);
  fuzz::Evidence evidence = system.about.baseline.evidence;
  traces::add(evidence.blind_spots, swept.blind_spots);
  evidence.undecided_runs = swept.undecided_runs;
  if (end.code == kHolds && !options.has_no_faults && !evidence.tests_nothing()) {
    evidence.note_faults(swept.faults);
  }
  for (const auto& [file, now] : stored) {
    if (now.result == search::Retried::Result::not_reproduced) {
      evidence.blind_spots.insert({.kind = traces::BlindSpot::Kind::stale_trace, .subject = file});
    }
  }
  if (aimed) {
    evidence.set_aimed(aimed->coverage);
  }
  if (system.about.baseline.set_up_failure) {  // no check has run
    evidence = {};
  }
  const traces::Conclusion conclusion = evidence.conclusion(end.code);
  if (options.shown.json) {
    faults::Json json{{"seeds", swept.seeds},
                      {"events", swept.events},
                      {"faults", swept.faults},
                      {"findings", findings},
                      {"too_rare", swept.missed},
                      {"exit_code", conclusion.exit_code},
                      {"repeated", swept.repeated},
                      {"unchecked", swept.unchecked.value_or(std::set<std::string>())},
                      {"probes", swept.hits},
                      {"violated", violated_json(swept)}};
    std::set<std::string> violated;
    for (const search::Finding& finding : swept.findings) {
      violated.insert(finding.cause.property);
    }
    json.update(json_of(evidence, violated, conclusion));
    if (!stored.empty()) {
      json["stored"] = json_of(stored);
    }
    traces::say("{}", traces::indented(json));
    return conclusion.exit_code;
  }
  if (end.code == kQuotaMissed) {
    traces::say("Too rare       {}\n", fmt::join(swept.missed, "\n               "));
  }
  if (!stored.empty()) {
    using Result = search::Retried::Result;
    const auto count = [&](Result result) {
      return std::ranges::count(stored, result, [](const auto& it) { return it.now.result; });
    };
    traces::say("Stored traces  {} still failing, {} fixed, {} could not be reproduced\n",
                count(Result::fails), count(Result::fixed), count(Result::not_reproduced));
  }
  traces::say(
      "Seeds          {} in {:.1f} s; {} events, {} faults\n{}{}{}{}{}{}",
      seeds_in_words(swept, end), end.took_s, swept.events, swept.faults,
      options.repeats_all
          ? fmt::format("Repeated       {} runs, each with the same digest\n", swept.repeated)
          : "",
      row_of_properties(system.about, swept, options.is_verbose),
      row_of_probes(system.about.probes, swept.hits),
      options.is_verbose ? row_of_unreached(system.about.probes, swept.hits) : "",
      rows_of(evidence), rows_of(conclusion));
  return conclusion.exit_code;
}

}  // namespace commands
