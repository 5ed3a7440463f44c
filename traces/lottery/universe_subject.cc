#include "traces/lottery/universe_subject.h"

#include "properties/universe/universe.h"
#include "system/rpc/codec.h"
#include "traces/commands/sweep.h"
#include "traces/lottery/run_tally.h"
#include "traces/lottery/trace_of.h"
#include "traces/cli/version.h"
#include "traces/story/json.h"
#include "traces/writer.h"

namespace cli {
namespace {

using properties::Report;

fuzz::Result result_of(const Recipe& recipe, const Report& report, bool compared) {
  commands::Counted counted{report.events, traces::microseconds(report.end), report.faults,
                            {report.probes.begin(), report.probes.end()}, {},
                            checkpoints_of(report)};
  for (const properties::PropertyResult& each : report.properties) {
    if (!each.violations.empty()) {
      counted.violated.push_back(each.id);
    } else if (!each.applies || each.checks == 0) {
      counted.idle.insert(each.id);
    }
  }
  return commands::result_of(verdict_of(report), std::move(counted), compared,
                             [&] { return trace_of(recipe, report); });
}

}  // namespace

fuzz::Result run_universe(const RunOptions& options, std::uint64_t seed, bool compared) {
  const Recipe recipe = options.recipe(seed);
  const Report report = play(recipe, {.heeds_interrupts = false}).report;  // this is a worker
  fuzz::Result result = result_of(recipe, report, compared);
  RunTally tally = tally_of(report);
  if (options.plan_file.empty()) {
    tally.idle.clear();  // each seed draws its own faults
  }
  result.more = rpc::encode(tally);
  return result;
}

fuzz::Subject universe_subject(const std::vector<RunOptions>& scenarios,
                               const std::string& program) {
  fuzz::Subject subject;
  subject.run = [scenarios](const fuzz::Task& task) {
    return run_universe(scenarios[task.scenario], task.seed, task.compared);
  };
  subject.program = {program, kWorkerCommand};
  subject.request = [scenarios](const fuzz::Task& task) {
    return story::dumped(
        {{"scenario", to_json(scenarios[task.scenario].scenario)}, {"seed", task.seed}});
  };
  return subject;
}

void serve_universe() {
  fuzz::serve([](const std::string& text) {
    const faults::Json request = faults::parse_json(text, "request");
    faults::Fields fields(request, "request");
    RunOptions options;
    options.scenario = properties::scenario_from_json(fields.object("scenario"), "request");
    const std::uint64_t seed = fields.natural("seed");
    fields.finish();
    return run_universe(options, seed, true);
  });
}

std::string trace_of_dead(const RunOptions& options, std::uint64_t seed,
                          const std::string& message) {
  traces::Trace trace;
  trace.made_by = {version(), commit()};
  trace.scenario = properties::to_json(options.scenario_for(seed));
  trace.seed = seed;
  trace.plan = options.plan_for(seed);
  trace.verdict.outcome = traces::Outcome::aborted;
  trace.verdict.message = traces::legible(message);
  trace.verdict.whole = false;
  return traces::to_text(trace);
}

}  // namespace cli
