#include "traces/lottery/trace_of.h"

#include <algorithm>

#include "traces/lottery/planted.h"
#include "traces/version.h"
#include "properties/engine/trace/writer.h"

namespace cli {
namespace {

using properties::Report;
using traces::legible;

void add_aborts(traces::Verdict& verdict, const std::vector<simnet::Abort>& aborts) {
  for (const simnet::Abort& abort : aborts) {
    if (verdict.aborts.size() < traces::kAbortsMax) {
      verdict.aborts.push_back(
          {traces::microseconds(abort.at), legible(abort.host), legible(abort.what)});
    }
  }
}

// Adds the first violation of a safety ('S') or liveness ('L') property.
void add_violation(traces::Verdict& verdict, const Report& report, char family) {
  const properties::Violation* first = nullptr;
  for (const auto& property : report.properties) {
    for (const auto& violation : property.violations) {
      if (property.id.front() == family && (first == nullptr || violation.at < first->at)) {
        first = &violation;
        verdict.property = property.id;
      }
    }
  }
  verdict.message = legible(first->what);
  verdict.at_us = traces::microseconds(first->at);
}

}  // namespace

traces::Verdict verdict_of(const Report& report) {
  traces::Verdict verdict;
  verdict.outcome = outcome_of(report.verdict);
  verdict.at_us = traces::microseconds(report.end);
  verdict.whole = report.whole;
  verdict.digest = report.digest;
  add_aborts(verdict, report.aborts);
  add_aborts(verdict, report.fail_stops);
  if (verdict.outcome == traces::Outcome::safety_violated) {
    add_violation(verdict, report, 'S');
  } else if (verdict.outcome == traces::Outcome::liveness_violated) {
    add_violation(verdict, report, 'L');
  } else if (verdict.outcome == traces::Outcome::aborted) {
    const auto first = std::ranges::min_element(verdict.aborts, {}, &traces::Abort::at_us);
    verdict.message = first->what;
    verdict.at_us = first->at_us;
  }
  return verdict;
}

std::vector<traces::Checkpoint> checkpoints_of(const Report& report) {
  return traces::with_end(report.checkpoints, {report.events, report.end, report.digest},
                          report.whole);
}

traces::Comparison compare(const traces::Trace& trace, const Report& report) {
  return traces::compare(trace,
                         {verdict_of(report), checkpoints_of(report), report.end, report.whole});
}

traces::Trace trace_of(const Recipe& recipe, const Report& report) {
  traces::Trace trace;
  trace.made_by = {version(), commit()};
  trace.note = planted_note();
  trace.scenario = properties::to_json(recipe.scenario);
  trace.seed = recipe.seed;
  trace.plan = recipe.plan;
  trace.workload = properties::to_json(recipe.workload);
  trace.tape = recipe.tape;
  trace.checkpoints = traces::thinned(checkpoints_of(report));
  trace.verdict = verdict_of(report);
  return trace;
}

RunOptions recipe_of(const traces::Trace& trace, const std::string& file,
                     const std::string& called_as) {
  RunOptions run;
  run.program = called_as;
  run.trace_file = file;
  run.scenario = properties::scenario_from_json(trace.scenario, file + ": scenario");
  run.scenario_name = run.scenario.name;
  run.seed = trace.seed;
  run.plan = trace.plan;
  if (!trace.workload.is_null()) {
    run.workload =
        properties::workload_from_json(trace.workload, file + ": workload", run.scenario);
  }
  run.tape = trace.tape;
  return run;
}

traces::Names read_scenario(const faults::Json& json, const std::string& where) {
  if (json.contains("hosts") && !json.contains("version")) {  // as trial::scenario_reader() has it
    throw faults::InputError(where +
                             ": expected one of the lottery, got one of a trial; the "
                             "program that wrote the trace replays it");
  }
  const properties::Scenario scenario = properties::scenario_from_json(json, where);
  const auto workload = [scenario](const faults::Json& object, const std::string& place) {
    properties::workload_from_json(object, place, scenario);
  };
  return {scenario.plan_names(), workload};
}

}  // namespace cli
