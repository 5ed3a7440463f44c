#include "traces/fuzz/campaign.h"

#include "traces/fuzz/compressed.h"
#include "traces/fuzz/evidence_table.h"
#include "traces/fuzz/notes.h"
#include "traces/fuzz/rows.h"

namespace fuzz {
namespace {

std::string names_of(const std::vector<NamedScenario>& scenarios) {
  Json names = Json::array();
  for (const NamedScenario& scenario : scenarios) {
    names.push_back(scenario.name);
  }
  return names.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string text_of(const Counts& counts) { return Json(counts).dump(); }

std::string text_of(const std::optional<std::uint64_t>& digest) {
  return digest ? traces::hex(*digest) : std::string();
}

}  // namespace

Campaign::Campaign(CampaignFile& file, const Identity& identity, std::int64_t now_s)
    : database_(file.database()) {
  sqlite::Transaction transaction(database_);
  add_note_tables(database_);
  add_corpus_tables(database_);
  build_ = build_id(database_, identity.build);
  search_ = {build_, identity.seed_base, identity.shard};
  for (const NamedScenario& scenario : identity.scenarios) {
    scenarios_.push_back(scenario_id(database_, scenario.name, scenario.definition));
  }
  const std::string names = names_of(identity.scenarios);
  database_.run(
      "INSERT OR IGNORE INTO campaigns (build, seed_base, scenarios, shard, shards, started_s, "
      "wall_ms) VALUES (?1, ?2, ?3, ?4, ?5, ?6, 0)",
      build_, identity.seed_base, names, identity.shard, identity.shards, now_s);
  {
    sqlite::Query rows = database_.query(
        "SELECT id, wall_ms FROM campaigns WHERE build = ?1 AND seed_base = ?2 AND scenarios = ?3 "
        "AND shard = ?4 AND shards = ?5",
        build_, identity.seed_base, names, identity.shard, identity.shards);
    rows.step();
    campaign_ = rows.integer(0);
    wall_before_ms_ = rows.integer(1);
  }
  transaction.commit();
}

bool Campaign::done(const Task& task) {
  sqlite::Query rows = database_.query(
      "SELECT digest IS NULL OR repeat_digest IS NOT NULL FROM runs WHERE build = ?1 AND scenario "
      "= ?2 AND seed = ?3",
      build_, scenarios_[task.scenario], task.seed);
  return rows.step() && (!task.compared || rows.integer(0) != 0);
}

void Campaign::begin() {
  if (!pending_) {
    pending_.emplace(database_);
  }
}

void Campaign::commit() {
  if (pending_) {
    pending_->commit();
    pending_.reset();
  }
}

void Campaign::add(const RunRow& run) {
  begin();
  if (!run.task.branch.empty()) {
    return;
  }
  database_.run(
      "INSERT OR REPLACE INTO runs VALUES (?1, ?2, ?3, ?4, nullif(?5, ''), nullif(?6, ''), ?7, ?8, "
      "?9, ?10, ?11)",
      build_, scenarios_[run.task.scenario], run.task.seed, run.verdict, text_of(run.digest),
      text_of(run.repeat_digest), run.events, run.virtual_us, run.wall_us, text_of(run.faults),
      text_of(run.probes));
  if (run.digest) {
    note_idle(database_, build_, scenarios_[run.task.scenario], run.idle);
  }
}

Recorded Campaign::add_failure(const RunRow& run, const Failure& failure) {
  add(run);
  const FailingRun failing{build_, scenarios_[run.task.scenario], run.task.seed, run.events};
  std::set<std::string> outdated = outdated_;
  if (lacks_trace_of_branch(database_, failing)) {
    outdated.insert("");  // so this run takes its place, and its trace is kept
  }
  const FindingRow row = record_failure(database_, failing, failure, "", outdated);
  outdated_.erase(row.old_trace);
  if (!run.task.branch.empty()) {
    note_failed_branch(database_, row.id, failing, run.task.branch);
  }
  if (row.smallest) {
    note_branched(database_, row.id, !run.task.branch.empty());
  }
  const auto nth = database_.integer("SELECT count(*) FROM failures WHERE finding = ?1", row.id);
  const std::uint64_t further = further_failed_branches(database_, row.id);
  commit();
  return {row.id, static_cast<std::uint64_t>(nth) + further, row.smallest, row.old_trace};
}

void Campaign::set_trace(std::int64_t finding, const std::string& file) {
  begin();
  database_.run("UPDATE findings SET trace = ?2 WHERE id = ?1", finding, file);
  commit();
}

void Campaign::flush(std::int64_t wall_ms) {
  begin();
  database_.run("UPDATE campaigns SET wall_ms = ?2 WHERE id = ?1", campaign_,
                wall_before_ms_ + wall_ms);
  commit();
}

Campaign::Searched Campaign::begin_search(const std::string& mode) {
  begin();
  note_search(database_, search_, mode, 0, 0);
  drop_old_corpora(database_, build_);
  commit();
  Searched searched{{}, {}, time_searched_us(database_, build_)};
  std::multimap<std::size_t, Task, std::greater<>> by_rank;  // so that the scenarios take turns
  for (std::size_t scenario = 0; scenario < scenarios_.size(); ++scenario) {
    for (const Origin& origin : suspects_of(database_, scenarios_[scenario])) {
      searched.suspects.push_back({scenario, origin.seed, false, false, origin.branch});
    }
    searched.corpora.push_back(load_corpus(database_, build_, scenarios_[scenario]));
    if (!searched.corpora.back().empty()) {
      continue;
    }
    const std::vector<Origin> origins = earlier_origins(database_, build_, scenarios_[scenario]);
    for (std::size_t rank = origins.size(); const Origin& origin : origins) {
      by_rank.emplace(rank--, Task{scenario, origin.seed, false, false, origin.branch});
    }
  }
  for (auto& [rank, task] : by_rank) {
    searched.earlier.push_back(std::move(task));
  }
  return searched;
}

void Campaign::set_suspect(const Task& task, bool is_open) {
  begin();
  note_suspect(database_, scenarios_[task.scenario], {task.seed, task.branch}, is_open);
  if (is_open) {
    commit();
  }
}

void Campaign::save_search(const std::string& mode, std::vector<Corpus>& corpora,
                           std::uint64_t branches, std::int64_t spent_us) {
  begin();
  note_search(database_, search_, mode, branches, spent_us);
  for (std::size_t scenario = 0; scenario < scenarios_.size(); ++scenario) {
    save_corpus(database_, build_, scenarios_[scenario], corpora[scenario]);
  }
}

// Those of other builds are only counted.
void Campaign::add_aimed_run(const Task& task, const std::string& seen) {
  begin();
  if (!std::exchange(has_aimed_run_, true)) {
    database_.run("UPDATE aimed_runs SET seen = '' WHERE build <> ?1 AND length(seen) > 0", build_);
  }
  database_.run("INSERT OR REPLACE INTO aimed_runs VALUES (?1, ?2, ?3, ?4, CAST(?5 AS BLOB))",
                build_, scenarios_[task.scenario], task.seed, branch_text(task.branch),
                compressed(seen));
}

std::string Campaign::seen_in_aimed_run(const Task& task) {
  sqlite::Query rows = database_.query(
      "SELECT seen FROM aimed_runs WHERE build = ?1 AND scenario = ?2 AND seed = ?3 AND points = "
      "?4",
      build_, scenarios_[task.scenario], task.seed, branch_text(task.branch));
  return rows.step() ? uncompressed(rows.text(0)) : std::string();
}

Evidence Campaign::set_evidence(const Evidence& evidence, bool has_faults) {
  begin();
  const EvidenceKey key{.build = build_, .scenario = scenarios_.front(), .shard = search_.shard};
  Evidence noted = note_evidence(database_, key, evidence, has_faults);
  commit();
  return noted;
}

std::set<std::int64_t> Campaign::findings() {
  std::set<std::int64_t> ids;
  sqlite::Query rows = database_.query("SELECT id FROM findings");
  while (rows.step()) {
    ids.insert(rows.integer(0));
  }
  return ids;
}

std::map<std::int64_t, Kind> Campaign::findings_of(const Task& task) {
  std::map<std::int64_t, Kind> found;
  sqlite::Query rows = database_.query(
      "SELECT f.id, f.kind FROM failures r JOIN findings f ON f.id = r.finding WHERE r.build = ?1 "
      "AND r.scenario = ?2 AND r.seed = ?3",
      build_, scenarios_[task.scenario], task.seed);
  while (rows.step()) {
    if (const std::optional<Kind> kind = kind_from(rows.text(1))) {
      found.emplace(rows.integer(0), *kind);
    }
  }
  return found;
}

std::optional<Resumable> newest_campaign(Sqlite& database) {
  sqlite::Query rows = database.query(
      "SELECT b.name, seed_base, scenarios, shard, shards, b.id FROM campaigns c JOIN builds b ON "
      "b.id = c.build ORDER BY started_s DESC, c.id DESC LIMIT 1");
  if (!rows.step()) {
    return std::nullopt;
  }
  Resumable found{rows.text(0), rows.natural(1), {}, rows.natural(3), rows.natural(4)};
  found.search = mode_of_search(database, {rows.integer(5), found.seed_base, found.shard});
  try {
    found.scenarios = Json::parse(rows.text(2)).get<std::vector<std::string>>();
  } catch (const Json::exception&) {
    throw faults::InputError(database.path() + ": this database is damaged (campaigns.scenarios)");
  }
  return found;
}

}  // namespace fuzz
