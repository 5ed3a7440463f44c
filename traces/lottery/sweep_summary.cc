#include "traces/lottery/sweep_summary.h"

#include <algorithm>

#include "properties/catalogue.h"
#include "system/rpc/codec.h"
#include "traces/lottery/report.h"
#include "traces/lottery/run_tally.h"
#include "traces/terminal/paper.h"
#include "traces/text.h"
#include "traces/version.h"

namespace cli {

void Summary::add(const fuzz::Done& run, const std::vector<fuzz::Failure>& failures) {
  const std::uint64_t seed = run.first.task.seed;
  ++runs;
  failed += failures.empty() ? 0 : 1;
  for (const fuzz::Failure& failure : failures) {
    diverged += failure.cause.kind == fuzz::Kind::non_determinism ? 1 : 0;
  }
  if (!run.first.result) {
    return;
  }
  const fuzz::Result& result = *run.first.result;
  const auto tally = rpc::decode<RunTally>(result.more);
  events += result.events;
  traces::add(blind_spots, result.blind_spots);
  for (std::size_t i = 0; i < tally.properties.size(); ++i) {
    const PropertyTally& property = tally.properties[i];
    Tried& tried = i < properties.size()
                       ? properties[i]
                       : properties.emplace_back(Tried{property.id, property.statement});
    tried.checks += property.checks;
    if (!property.violation.empty() && tried.seeds_violated++ == 0) {
      tried.first_seed = seed;
      tried.first_what = property.violation;
    }
  }
  for (const StateTally& state : tally.purchases) {
    purchases[state.state] += static_cast<std::uint64_t>(state.purchases);
  }
  for (const auto& [kind, count] : result.faults) {
    faults[kind] += count;
  }
  properties::add(probes, result.probes);
  for (const std::string& fault : tally.idle) {
    ++idle[fault];
  }
  if (tally.recovery_s > slowest_recovery_s) {
    slowest_recovery_s = tally.recovery_s;
    slowest_seed = seed;
  }
}

bool Summary::all_idle(const faults::Plan& plan) const {
  return !interrupted && std::ranges::all_of(plan.faults, [&](const faults::Fault& fault) {
    const auto found = idle.find(faults::to_json(fault).dump());
    return found != idle.end() && found->second >= runs;
  });
}

void print_summary(const RunOptions& options, const Summary& summary,
                   const traces::Conclusion& conclusion) {
  traces::say("\nRuns           {} of {}, {} failed{}{}\n", summary.runs, options.range->count(),
              summary.failed,
              options.repeat_check ? (summary.diverged == 0 ? ", each repeated with the same digest"
                                                            : ", NOT all repeatable")
                                   : "",
              summary.interrupted ? ", interrupted" : "");
  const double per_s = (options.repeat_check ? 2 : 1) / summary.wall_s;
  traces::say("Time           {:.1f} s, {:.1f} runs/s, {:.0f} events/s\n", summary.wall_s,
              static_cast<double>(summary.runs) * per_s,
              static_cast<double>(summary.events) * per_s);
  traces::say("{}\n{}\n", traces::counts_text("Purchases", summary.purchases),
              traces::counts_text("Faults", summary.faults));
  for (const auto& [fault, runs] : summary.idle) {
    if (runs == summary.runs) {
      traces::say("Never struck   {}\n", fault);
    }
  }
  if (summary.slowest_recovery_s >= 0) {
    traces::say(
        "Recovery       nine of ten requests were answered at most {} s after the last fault "
        "(seed {})\n",
        summary.slowest_recovery_s, summary.slowest_seed);
  }
  print_probes(summary.probes, options.verbose);
  if (summary.missed && summary.missed->empty()) {
    traces::say("Quota          reached by every probe that has one\n");
  }
  for (const auto& probe : summary.missed.value_or(std::vector<properties::MissedProbe>())) {
    traces::say("QUOTA MISSED   {}: reached {} times of at least {}\n", probe.name, probe.reached,
                probe.at_least);
  }
  traces::say("\n");
  std::size_t holding = 0;
  std::size_t open = 0;
  for (const Summary::Tried& tried : summary.properties) {
    const bool violated = tried.seeds_violated > 0;
    holding += !violated && tried.checks > 0 ? 1 : 0;
    open += !violated && tried.checks == 0 ? 1 : 0;
    if (options.verbose || violated) {
      traces::say("  {:26} {:9} {:10} checks  {}\n", properties::label_of(tried.id),
                  violated           ? "VIOLATED"
                  : tried.checks > 0 ? "holds"
                                     : "unchecked",
                  tried.checks, tried.statement);
    }
    if (violated) {
      const std::string text =
          fmt::format("in {} seeds, first in seed {}: {}", tried.seeds_violated, tried.first_seed,
                      tried.first_what);
      traces::say("       {}\n", terminal::wrapped(text, terminal::paper_width(), 7, 7));
    }
  }
  if (!options.verbose) {
    print_holding(holding, open);
  }
  traces::say("{}", rows_of(conclusion, fmt::format("PASS in all {} runs", summary.runs)));
}

void print_summary_json(const RunOptions& options, const Summary& summary,
                        const traces::Conclusion& conclusion) {
  faults::Json json = {{"version", 1}, {"program", version()}, {"commit", commit()}};
  json["scenario"] = options.scenario.name;
  json["runs"] = summary.runs;
  json["failed"] = summary.failed;
  json["diverged"] = summary.diverged;
  json["interrupted"] = summary.interrupted;
  json["wall_s"] = summary.wall_s;
  json["purchases"] = summary.purchases;
  json["faults"] = summary.faults;
  json["probes"] = summary.probes;
  json["blind_spots"] = json_of(summary.blind_spots);
  json["conclusion"] = json_of(conclusion);
  json["slowest_recovery_s"] = summary.slowest_recovery_s;
  if (summary.missed) {
    json["quota_missed"] = traces::json_list(*summary.missed, [](const auto& it) -> faults::Json {
      return {{"probe", it.name}, {"reached", it.reached}, {"at_least", it.at_least}};
    });
  }
  json["properties"] = faults::Json::array();
  for (const Summary::Tried& tried : summary.properties) {
    json["properties"].push_back({{"id", tried.id},
                                  {"checks", tried.checks},
                                  {"seeds_violated", tried.seeds_violated},
                                  {"first_seed", tried.first_seed},
                                  {"first_what", tried.first_what}});
  }
  traces::say("{}", traces::indented(json));
}

}  // namespace cli
