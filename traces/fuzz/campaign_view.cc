#include "traces/fuzz/campaign_view.h"

#include <algorithm>
#include <array>
#include <list>

#include "properties/engine/observed/coverage.h"
#include "properties/engine/runs/quota_names.h"
#include "system/input/exit_code.h"
#include "traces/fuzz/compressed.h"
#include "traces/fuzz/evidence_table.h"
#include "traces/fuzz/notes.h"

namespace fuzz {
namespace {

std::vector<CampaignRow> campaigns(Sqlite& database) {
  std::vector<CampaignRow> result;
  sqlite::Query rows = database.query(
      "SELECT b.name, seed_base, scenarios, shard, shards, started_s, wall_ms FROM campaigns c "
      "JOIN "
      "builds b ON b.id = c.build ORDER BY started_s, c.id");
  while (rows.step()) {
    result.push_back({rows.text(0), rows.natural(1), rows.text(2), rows.natural(3), rows.natural(4),
                      rows.integer(5), rows.integer(6)});
  }
  return result;
}

// A subquery with a row for each seed and each aimed run. Only failures tell the verdict of the
// latter.
std::string all_runs(Sqlite& database) {
  const std::string seeds =
      "SELECT build, scenario, verdict, repeat_digest, events, virtual_us, wall_us, 0 AS is_aimed "
      "FROM runs";
  const std::string aimed =
      " UNION ALL SELECT build, scenario, coalesce((SELECT kind FROM failed_branches b JOIN "
      "findings f ON f.id = b.finding WHERE (b.build, b.scenario, b.seed, b.points) = (a.build, "
      "a.scenario, a.seed, a.points)), 'holds'), NULL, 0, 0, 0, 1 FROM aimed_runs a";
  return "(" + seeds + (has_table(database, "aimed_runs") ? aimed : "") + ")";
}

std::vector<BuildTotals> builds(Sqlite& database) {
  std::vector<BuildTotals> result;
  sqlite::Query rows = database.query(
      "SELECT b.name, (SELECT min(started_s) FROM campaigns c WHERE c.build = b.id), count(*), "
      "sum(verdict <> 'holds'), sum(events), sum(wall_us), (SELECT count(DISTINCT p.name) FROM "
      "probes p WHERE p.build = b.id AND p.hits > 0), sum(is_aimed) FROM " +
      all_runs(database) + " r JOIN builds b ON b.id = r.build GROUP BY b.id ORDER BY 2, b.id");
  while (rows.step()) {
    result.push_back({rows.text(0), rows.integer(1), rows.natural(2), rows.natural(3),
                      rows.natural(4), rows.integer(5), rows.natural(6), rows.natural(7)});
  }
  return result;
}

std::map<std::string, ScenarioTotals> scenarios(Sqlite& database) {
  std::map<std::string, ScenarioTotals> result;
  sqlite::Query rows = database.query(
      "SELECT s.name, verdict, count(*), count(repeat_digest), sum(events), sum(virtual_us), "
      "sum(wall_us), sum(is_aimed) FROM " +
      all_runs(database) + " r JOIN scenarios s ON s.id = r.scenario GROUP BY 1, 2");
  while (rows.step()) {
    ScenarioTotals& totals = result[rows.text(0)];
    totals.verdicts[rows.text(1)] += rows.natural(2);
    totals.runs += rows.natural(2);
    totals.repeated += rows.natural(3);
    totals.events += rows.natural(4);
    totals.virtual_us += rows.integer(5);
    totals.wall_us += rows.integer(6);
    totals.aimed_runs += rows.natural(7);
  }
  auto idle = idle_properties(database);
  for (auto& [name, totals] : result) {
    totals.idle = std::move(idle[name]);
  }
  return result;
}

Counts counts(Sqlite& database, std::string_view sql) {
  Counts result;
  sqlite::Query rows = database.query(sql);
  while (rows.step()) {
    result.emplace(rows.text(0), rows.natural(1));
  }
  return result;
}

void add_runs(Sqlite& database, FindingView& finding) {
  sqlite::Query rows = database.query(
      "SELECT s.name, r.seed, r.violated FROM failures r JOIN scenarios s ON s.id = r.scenario "
      "WHERE finding = ?1 ORDER BY s.name, r.seed, r.build",
      finding.id);
  while (rows.step()) {
    if (finding.count++ < kSeedsShown) {
      finding.first.push_back({rows.text(0), rows.natural(1)});
    }
    finding.scenarios.insert(rows.text(0));
    for (const std::string& id : violated_ids(rows.text(2), finding.cause.property)) {
      finding.violated.emplace(rows.text(0), id);
    }
  }
}

// Compares the runs of the finding with all runs of its scenarios.
void add_companions(Sqlite& database, FindingView& finding) {
  constexpr double kTelling = 1.5;
  const std::int64_t all = database.integer(
      "SELECT count(*) FROM runs WHERE scenario IN (SELECT scenario "
      "FROM failures WHERE finding = ?1)",
      finding.id);
  sqlite::Query rows = database.query(
      "SELECT kind, sum(EXISTS (SELECT 1 FROM failures r WHERE r.finding = ?1 AND r.build = "
      "f.build "
      "AND r.scenario = f.scenario AND r.seed = f.seed)), count(*) FROM faults f WHERE count > 0 "
      "AND "
      "scenario IN (SELECT scenario FROM failures WHERE finding = ?1) GROUP BY 1",
      finding.id);
  while (rows.step()) {
    const Companion each{rows.text(0), rows.natural(1), finding.count,
                         static_cast<double>(rows.natural(2)) / static_cast<double>(all)};
    const double share = static_cast<double>(each.with) / static_cast<double>(each.runs);
    if (each.with >= 2 && share >= 0.5 && share >= kTelling * each.usual) {
      finding.companions.push_back(each);
    }
  }
  std::ranges::sort(finding.companions, std::greater(), [](const Companion& each) {
    return static_cast<double>(each.with) / static_cast<double>(each.runs) / each.usual;
  });
  finding.companions.resize(std::min(finding.companions.size(), kCompanions));
}

FindingView finding_from(const sqlite::Query& rows) {
  FindingView finding;
  finding.id = rows.integer(0);
  finding.cause = {kind_from(rows.text(1)).value_or(Kind::crashed), rows.text(2), rows.text(3),
                   rows.text(4)};
  finding.build = rows.text(5);
  finding.smallest = {rows.text(6), rows.natural(7)};
  finding.events = rows.natural(8);
  finding.message = rows.text(9);
  finding.diagnostics = rows.text(10);
  finding.trace = rows.text(11);
  return finding;
}

std::vector<FindingView> findings(Sqlite& database, const std::set<std::int64_t>* only) {
  std::vector<FindingView> result;
  {
    sqlite::Query rows = database.query(
        "SELECT f.id, kind, property, place, shape, b.name, s.name, seed, events, message, "
        "diagnostics, trace FROM findings f JOIN builds b ON b.id = f.build JOIN scenarios s ON "
        "s.id = f.scenario ORDER BY kind, property, place, shape");
    while (rows.step()) {
      if (only == nullptr || only->contains(rows.integer(0))) {
        result.push_back(finding_from(rows));
      }
    }
  }
  for (FindingView& finding : result) {
    add_runs(database, finding);
    finding.is_branch = is_branched(database, finding.id);
    if (!finding.is_branch) {  // the faults of branches are not recorded
      add_companions(database, finding);
    }
    finding.count += further_failed_branches(database, finding.id);
  }
  return result;
}

// Collects the quotas that the scenarios list, and those that runs have declared as probes.
void add_quotas(Sqlite& database, Overview& all) {
  sqlite::Query rows = database.query(
      "SELECT value IS NOT NULL, coalesce(value, '') FROM (SELECT iif(json_valid(definition), definition, '{}') AS d "
      "FROM scenarios) LEFT JOIN json_each(d, '$.quotas') WHERE json_type(d, '$.quotas') = 'array'");
  if (!rows.step()) {
    return;
  }
  std::set<std::string>& quotas = all.quotas.emplace();
  do {
    if (rows.integer(0) != 0) {
      quotas.insert(rows.text(1));
    }
  } while (rows.step());
  for (const auto& [probe, hits] : all.probes) {
    if (const std::optional<std::string> quota = quota_in(probe)) {
      quotas.insert(*quota);
    }
  }
  std::erase_if(all.probes, [](const auto& probe) { return quota_in(probe.first).has_value(); });
}

// Release 0.4.0 has noted no evidence, and a campaign that is killed notes no coverage. What their
// runs have seen tells the sites and the faults that have struck, but not how many were left.
std::shared_ptr<const aim::Coverage> coverage_of_stored_runs(Sqlite& database) {
  if (!has_table(database, "aimed_runs")) {
    return nullptr;
  }
  aim::Coverage coverage;
  std::set<std::string> sites;
  for (sqlite::Query rows = database.query("SELECT seen FROM aimed_runs"); rows.step();) {
    const faults::Json seen = faults::Json::parse(uncompressed(rows.text(0)), nullptr, false);
    if (!seen.is_object()) {
      continue;
    }
    ++coverage.runs;
    for (const faults::Json& site : seen.value("sites", faults::Json::array())) {
      std::string name;
      for (const char* const part : {"caller", "callee", "operation", "serving"}) {
        name += site.value(part, faults::Json()).dump();
      }
      sites.insert(name);
    }
    for (const faults::Json& struck_us : seen.value("struck_us", faults::Json::array())) {
      coverage.tried += struck_us >= 0 ? 1 : 0;
    }
  }
  coverage.sites = sites.size();
  return coverage.tried == 0 ? nullptr : std::make_shared<aim::Coverage>(coverage);
}

}  // namespace

traces::Conclusion conclusion_of(const Overview& overview) {
  const bool lacks_code = overview.code == input::kHolds && !overview.findings.empty();
  Evidence evidence = overview.evidence;
  const auto has_runs = [](const auto& it) { return it.second.runs > 0; };
  if (std::ranges::none_of(overview.scenarios, has_runs) && !evidence.tests_nothing()) {
    evidence.blind_spots.insert({.kind = traces::BlindSpot::Kind::other, .subject = "the campaign has no run"});
  }
  return evidence.conclusion(lacks_code ? input::kSafetyViolated : overview.code);
}

faults::Json json_of_evidence(const Overview& overview) {
  faults::Json json = json_of(overview.evidence, violated_in(overview), conclusion_of(overview));
  if (json.contains("checks")) {
    const std::map<std::string, CheckStatus> statuses = statuses_of_checks(overview);
    for (faults::Json& check : json.at("checks")) {
      const auto status = statuses.find(check.at("name"));
      if (status != statuses.end() && status->second == CheckStatus::not_reproduced) {
        check["status"] = "not_reproduced";
      }
    }
  }
  return json;
}

std::map<std::string, CheckStatus> statuses_of_checks(const Overview& overview) {
  const bool is_decided = conclusion_of(overview).is_decided();
  const std::set<std::string> violated = violated_in(overview);
  std::map<std::string, CheckStatus> statuses;
  for (const std::string& check : overview.evidence.properties) {
    const auto is_of_check = [&](const FindingView& it) { return it.cause.property == check; };
    statuses[check] = violated.contains(check) ? CheckStatus::failed
                      : std::ranges::any_of(overview.not_reproduced, is_of_check)
                          ? CheckStatus::not_reproduced
                      : is_decided ? CheckStatus::passed
                                   : CheckStatus::inconclusive;
  }
  return statuses;
}

const char* title_of(CheckStatus status) {
  constexpr std::array kTitles{"Passed", "Failed", "Not reproduced", "Inconclusive"};
  return kTitles.at(static_cast<std::size_t>(status));
}

std::set<std::string> violated_in(const Overview& overview) {
  std::set<std::string> properties;
  for (const FindingView& finding : overview.findings) {
    properties.insert(finding.cause.property);
    for (const auto& [scenario, property] : finding.violated) {
      properties.insert(property);
    }
  }
  return properties;
}

const char* title_of(Status status) {
  constexpr const char* kTitles[] = {"New", "Still failing", "Not tried", "Fixed",
                                     "Not reproduced"};
  return kTitles[static_cast<std::size_t>(status)];
}

std::vector<const FindingView*> by_status(const Overview& overview) {
  std::list<const FindingView*> all;  // clang warns about libstdc++ 12's std::stable_sort
  for (const auto* list : {&overview.findings, &overview.fixed, &overview.not_reproduced}) {
    for (const FindingView& finding : *list) {
      all.push_back(&finding);
    }
  }
  all.sort([](const FindingView* a, const FindingView* b) { return a->status < b->status; });
  return {all.begin(), all.end()};
}

Overview overview(Sqlite& database, const std::set<std::int64_t>* only) {
  Overview all{campaigns(database),
               builds(database),
               scenarios(database),
               counts(database, "SELECT kind, sum(count) FROM faults GROUP BY 1"),
               counts(database, "SELECT name, sum(hits) FROM probes GROUP BY 1"),
               findings(database, only)};
  all.search = search_totals(database);
  for (const std::string& probe : all.search.probes) {
    all.probes.emplace(probe, 1);  // if only branches have reached it
  }
  add_quotas(database, all);
  all.evidence = noted_evidence(database);
  if (!all.evidence.aimed) {
    all.evidence.aimed = coverage_of_stored_runs(database);
  }
  return all;
}

}  // namespace fuzz
