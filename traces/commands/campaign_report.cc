#include "traces/commands/campaign_report.h"

#include <filesystem>

#include "traces/commands/fuzz_options.h"
#include "traces/terminal/system_words.h"
#include "traces/commands/systems.h"
#include "traces/terminal/words.h"
#include "traces/fuzz/kinship.h"
#include "properties/engine/processes/this_program.h"
#include "system/text/text.h"

namespace commands {
namespace {

using faults::Json;
using fuzz::FindingView;
using traces::json_list;
using traces::seconds;

// The text as one line of at most `most` bytes, without control characters.
std::string one_line(std::string text, std::size_t most) {
  for (char& c : text) {
    c = static_cast<unsigned char>(c) < 0x20 || c == 0x7F ? ' ' : c;
  }
  return text.size() <= most ? text : text.substr(0, most) + "...";
}

void print_totals(const char* title, const fuzz::Counts& counts) {
  traces::say("{}", counts.empty() ? "" : traces::counts_text(title, counts) + "\n");
}

std::string seeds_text(const FindingView& finding) {
  std::string text;
  for (const fuzz::SeedOf& seed : finding.first) {
    text += (text.empty() ? "" : ", ") + seed.scenario + " " + std::to_string(seed.seed);
  }
  return (finding.is_branch ? "branches of " : "") + text +
         (finding.count > finding.first.size() ? ", ..." : "");
}

Json json_of(const fuzz::CampaignRow& campaign) {
  return {{"build", campaign.build},
          {"seed_base", campaign.seed_base},
          {"scenarios", Json::parse(campaign.scenarios, nullptr, false)},
          {"shard", campaign.shard},
          {"shards", campaign.shards},
          {"started_s", campaign.started_s},
          {"wall_s", static_cast<double>(campaign.wall_ms) / 1000}};
}

Json json_of(const fuzz::ScenarioTotals& totals) {
  return {{"runs", totals.runs},       {"repeated", totals.repeated},
          {"events", totals.events},   {"virtual_us", totals.virtual_us},
          {"wall_us", totals.wall_us}, {"verdicts", totals.verdicts},
          {"seeds", totals.seeds()},   {"aimed_runs", totals.aimed_runs}};
}

Json json_of(const runs::System& system, const FindingView& finding) {
  Json json;
  json["rule"] = rule_of(finding);
  json["kind"] = to_string(finding.cause.kind);
  json["exit_code"] = terminal::exit_code(finding.cause.kind);
  json["property"] = finding.cause.property;
  json["place"] = finding.cause.place;
  json["shape"] = finding.cause.shape;
  json["count"] = finding.count;
  json["scenarios"] = finding.scenarios;
  json["build"] = finding.build;
  json["scenario"] = finding.smallest.scenario;
  json["seed"] = finding.smallest.seed;
  json["events"] = finding.events;
  json["message"] = finding.message;
  json["diagnostics"] = finding.diagnostics;
  json["explanation"] = finding.explanation;
  json["trace"] = finding.trace;
  json["reproduce"] = reproduce(system, finding);
  json["first"] = json_list(finding.first, [](const fuzz::SeedOf& seed) -> Json {
    return {{"scenario", seed.scenario}, {"seed", seed.seed}};
  });
  json["name"] = name_of(system, finding);
  json["status"] = finding.status == fuzz::Status::is_new          ? Json("new")
                   : finding.status == fuzz::Status::still_failing ? Json("still_failing")
                   : finding.status == fuzz::Status::fixed         ? Json("fixed")
                   : finding.status == fuzz::Status::not_reproduced ? Json("not_reproduced")
                                                                    : Json();
  if (!finding.retried.empty()) {
    json["retried"] = retried_text(finding);
  }
  json["small_trace"] = finding.small;
  json["branch"] = finding.is_branch;
  json["properties"] = properties_of(finding);
  json["merged"] = json_list(finding.merged, [&](const FindingView& other) -> Json {
    return json_of(system, other);
  });
  return json;
}

void print_quotas(const std::set<std::string>& quotas, const fuzz::Counts& reached) {
  std::vector<std::string> never;
  for (const std::string& quota : quotas) {
    if (!reached.contains(quota)) {
      never.push_back(one_line(quota, 200));
    }
  }
  if (!quotas.empty()) {
    traces::say("Quotas         {} of {} reached\n", quotas.size() - never.size(), quotas.size());
  }
  if (!never.empty()) {
    traces::say("Never reached  {}\n", fmt::join(never, "\n               "));
  }
}

std::string tool_version_of(const runs::Description& system) {
  if (!system.tool_version.empty()) {
    return system.tool_version;
  }
  const std::string commit = terminal::commit_in_ci();
  return commit.empty() ? traces::hex(terminal::hash_of_this_program()) : commit;
}

// Those of the system's catalogue, and others that were checked or violated.
std::vector<fuzz::Rule> rules_of(const runs::Description& system, const fuzz::Overview& overview) {
  std::vector<fuzz::Rule> rules;
  for (const runs::Property& property : system.properties) {
    rules.push_back({property.id, property.statement});
  }
  const auto add = [&](const auto& properties) {
    for (const std::string& id : properties) {
      if (std::ranges::count(rules, id, &fuzz::Rule::id) == 0) {
        rules.push_back({id, system.purpose});
      }
    }
  };
  add(overview.evidence.properties);
  for (const FindingView& finding : overview.findings) {
    add(properties_of(finding));
  }
  return rules;
}

runs::SourcePlace place_in_project(const runs::System& system, const FindingView& finding) {
  fuzz::Failure failure;
  failure.cause = finding.cause;
  failure.message = finding.message;
  try {
    const traces::Trace trace = system.read(best_trace(finding));
    return system.about.project->place_of(failure, &trace);
  } catch (const faults::InputError&) {
    return system.about.project->place_of(failure, nullptr);
  }
}

}  // namespace

std::string name_of(const runs::System& system, const FindingView& finding) {
  const std::string& scenario = finding.smallest.scenario;
  return (finding.cause.property.empty() ? rule_of(finding)
                                         : label_of(system.about, finding.cause.property)) +
         " in " +
         (scenario.ends_with(".json") ? std::filesystem::path(scenario).stem().string() : scenario);
}

fuzz::ScenarioTotals sum_of(const fuzz::Overview& overview) {
  fuzz::ScenarioTotals sum;
  for (const auto& [name, totals] : overview.scenarios) {
    sum.runs += totals.runs;
    sum.aimed_runs += totals.aimed_runs;
    sum.repeated += totals.repeated;
    sum.events += totals.events;
    sum.virtual_us += totals.virtual_us;
    sum.wall_us += totals.wall_us;
    for (const auto& [verdict, count] : totals.verdicts) {
      sum.verdicts[verdict] += count;
    }
  }
  return sum;
}

int code_of(const std::vector<FindingView>& findings) {
  const auto kind_of = [](const FindingView& it) { return it.cause.kind; };
  return terminal::worst_exit_code(findings | std::views::transform(kind_of));
}

std::string kinds_of_runs(std::uint64_t seeds, std::uint64_t aimed_runs) {
  return aimed_runs == 0 ? "" : fmt::format("; {} seeds and {} aimed runs", seeds, aimed_runs);
}

std::string reproduce(const runs::System& system, const FindingView& finding) {
  if (finding.is_branch && finding.trace.empty()) {
    return fmt::format("# no command: this branch of seed {} has left no trace",
                       finding.smallest.seed);
  }
  if (finding.earlier || finding.is_branch) {
    return quoted(system.about.program) + " replay " + quoted(finding.trace);
  }
  return command_for_seed(system.about, finding.smallest.scenario, finding.smallest.seed,
                          finding.cause.kind);
}

fuzz::ReportContext report_context(const runs::System& system, const fuzz::Overview& overview) {
  const runs::Description& about = system.about;
  fuzz::ReportContext context{.program_version = tool_version_of(about),
                              .properties = rules_of(about, overview),
                              .reproduce = {},
                              .folder = about.scenario_directory,
                              .source = about.source.file,
                              .line = about.source.line,
                              .has_case_per_finding = about.project.has_value()};
  if (about.project && about.project->place_of) {
    context.place_of = std::bind_front(place_in_project, std::cref(system));
  }
  context.reproduce = [&system](const FindingView& finding) { return reproduce(system, finding); };
  return context;
}

void print_findings(std::FILE* out, const runs::System& system,
                    const std::vector<FindingView>& findings) {
  for (const FindingView& finding : findings) {
    const std::string& kind = std::string(to_string(finding.cause.kind));
    traces::say(out, "  {:4} {:17} in {} runs ({})\n", label_of(system.about, finding.cause.property),
                kind, finding.count, seeds_text(finding));
    traces::say(out, "       {}\n", one_line(finding.message, 300));
    traces::say(out, "       {}\n", reproduce(system, finding));
    if (!finding.trace.empty()) {
      traces::say(out, "       trace: {}\n", finding.trace);
    }
  }
}

void print_statuses(std::FILE* out, const fuzz::Overview& overview) {
  const auto print = [out](const char* title, const FindingView& finding) {
    traces::say(out, "{:14} {}{}{}\n", title, one_line(finding.name, 300),
                finding.trace.empty() ? "" : ": ", input::harmless(best_trace(finding)));
  };
  const std::vector<const FindingView*> all = by_status(overview);
  traces::say(out, "{}", all.empty() ? "" : "\n");
  for (const FindingView* finding : all) {
    print(title_of(finding->status), *finding);
    if (!finding->retried.empty()) {
      traces::say(out, "{:14} {}\n", "", input::harmless(retried_text(*finding)));
    }
    for (const FindingView& other : finding->merged) {
      print("  same cause", other);
    }
  }
}

void print_overview(const runs::System& system, const fuzz::Overview& overview) {
  print_overview(system, overview, [&](const FindingView&) -> const runs::System& { return system; });
}

void print_overview(const runs::System& system, const fuzz::Overview& overview,
                    const SystemOfFinding& system_of) {
  double wall_s = 0;
  for (const fuzz::CampaignRow& campaign : overview.campaigns) {
    wall_s += static_cast<double>(campaign.wall_ms) / 1000;
    traces::say("Campaign       {}  seed base {}  shard {}/{}  scenarios {}  {:.1f} s\n",
                one_line(campaign.build, 100), campaign.seed_base, campaign.shard, campaign.shards,
                one_line(campaign.scenarios, 200), static_cast<double>(campaign.wall_ms) / 1000);
  }
  const fuzz::ScenarioTotals sum = sum_of(overview);
  traces::say("Runs           {}, {:.1f} per second, {} of them repeated{}\n", sum.runs,
              wall_s > 0 ? static_cast<double>(sum.runs) / wall_s : 0.0, sum.repeated,
              kinds_of_runs(sum.seeds(), sum.aimed_runs));
  for (const auto& [name, totals] : overview.scenarios) {
    const auto seeds = static_cast<double>(std::max<std::uint64_t>(totals.seeds(), 1));
    traces::say("  {:12} {:8} runs, {:.2f} s {}, {:.0f} s virtual each\n", name, totals.runs,
                seconds(totals.wall_us) / seeds, totals.aimed_runs == 0 ? "each" : "a seed",
                seconds(totals.virtual_us) / seeds);
  }
  if (const fuzz::SearchTotals& search = overview.search;
      search.spent_us > 0 || search.branches > 0) {
    traces::say("Branches       {} more, of which {} failed\n", search.branches, search.failed);
    traces::say("Corpus         {} probes, {} pairs of probes, {} states\n", search.features[0],
                search.features[1], search.features[2]);
  }
  print_totals("Verdicts", sum.verdicts);
  print_totals(sum.aimed_runs == 0 ? "Faults" : "Random faults", overview.faults);
  if (overview.quotas) {
    print_quotas(*overview.quotas, overview.probes);
  } else {
    traces::say("{}{}", row_of_probes(system.about.probes, overview.probes),
                row_of_unreached(system.about.probes, overview.probes));
  }
  traces::say("{}Findings       {}\n", rows_of(overview.evidence), overview.findings.size());
  for (const FindingView& finding : overview.findings) {
    print_findings(stdout, system_of(finding), {finding});
  }
  traces::say("{}", rows_of(conclusion_of(overview)));
}

Json overview_json(const runs::System& system, const fuzz::Overview& overview) {
  return overview_json(system, overview,
                       [&](const FindingView&) -> const runs::System& { return system; });
}

Json overview_json(const runs::System& system, const fuzz::Overview& overview,
                   const SystemOfFinding& system_of) {
  const fuzz::ScenarioTotals sum = sum_of(overview);
  Json json;
  json["version"] = 1;
  json["program"] = system.about.version;
  json["commit"] = system.about.commit;
  json["campaigns"] = json_list(overview.campaigns, [](const auto& row) { return json_of(row); });
  json["total"] = json_of(sum);
  json["scenarios"] = Json::object();
  for (const auto& [name, totals] : overview.scenarios) {
    json["scenarios"][name] = json_of(totals);
  }
  json["faults"] = overview.faults;
  json["probes"] = overview.probes;
  json["search"] = {{"branches", overview.search.branches},
                    {"probes", overview.search.features[0]},
                    {"pairs", overview.search.features[1]},
                    {"states", overview.search.features[2]}};
  const auto finding_json = [&](const FindingView& it) { return json_of(system_of(it), it); };
  json["findings"] = json_list(overview.findings, finding_json);
  json["fixed"] = json_list(overview.fixed, finding_json);
  json["not_reproduced"] = json_list(overview.not_reproduced, finding_json);
  json.update(json_of_evidence(overview));
  return json;
}

}  // namespace commands
