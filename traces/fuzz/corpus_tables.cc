#include "traces/fuzz/corpus_tables.h"

#include <algorithm>
#include <map>
#include <memory>

namespace fuzz {
namespace {

constexpr const char* kCorpusTables = R"sql(
CREATE TABLE IF NOT EXISTS searches (
  build INTEGER NOT NULL REFERENCES builds, seed_base INTEGER NOT NULL, shard INTEGER NOT NULL,
  mode TEXT NOT NULL, branches INTEGER NOT NULL, spent_us INTEGER NOT NULL,
  UNIQUE (build, seed_base, shard));
CREATE TABLE IF NOT EXISTS corpus (
  build INTEGER NOT NULL REFERENCES builds, scenario INTEGER NOT NULL REFERENCES scenarios,
  feature INTEGER NOT NULL, kind INTEGER NOT NULL, name TEXT NOT NULL, runs INTEGER NOT NULL,
  tries INTEGER NOT NULL, first_us INTEGER NOT NULL, seed INTEGER NOT NULL, points TEXT NOT NULL,
  at_ms INTEGER NOT NULL, host INTEGER NOT NULL,
  PRIMARY KEY (build, scenario, feature)) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS suspects (
  scenario INTEGER NOT NULL REFERENCES scenarios, seed INTEGER NOT NULL, points TEXT NOT NULL,
  UNIQUE (scenario, seed, points));
CREATE TABLE IF NOT EXISTS failed_branches (
  finding INTEGER NOT NULL REFERENCES findings, build INTEGER NOT NULL REFERENCES builds,
  scenario INTEGER NOT NULL REFERENCES scenarios, seed INTEGER NOT NULL, points TEXT NOT NULL,
  UNIQUE (finding, build, scenario, seed, points));
CREATE TABLE IF NOT EXISTS branched (finding INTEGER PRIMARY KEY REFERENCES findings);
CREATE TABLE IF NOT EXISTS aimed_runs (
  build INTEGER NOT NULL REFERENCES builds, scenario INTEGER NOT NULL REFERENCES scenarios,
  seed INTEGER NOT NULL, points TEXT NOT NULL, seen TEXT NOT NULL,
  UNIQUE (build, scenario, seed, points));
)sql";

bool has_corpus(Sqlite& database) { return has_table(database, "corpus"); }

// 0: there is none.
std::int64_t last_build_but(Sqlite& database, std::int64_t build) {
  return database.integer(
      "SELECT build FROM searches s WHERE build <> ?1 AND EXISTS (SELECT 1 FROM corpus c WHERE "
      "c.build = s.build) ORDER BY rowid DESC",
      build);
}

Origin origin_in(const Sqlite& database, const sqlite::Query& rows, int column) {
  std::optional<Branch> branch = branch_from_text(rows.text(column + 1));
  if (!branch) {
    throw faults::InputError(database.path() + ": this database is damaged (points of a branch)");
  }
  return {rows.natural(column), std::move(*branch)};
}

}  // namespace

void add_corpus_tables(Sqlite& database) { database.execute(kCorpusTables); }

void note_search(Sqlite& database, const SearchKey& key, const std::string& mode,
                 std::uint64_t branches, std::int64_t spent_us) {
  database.run(
      "INSERT INTO searches VALUES (?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT DO UPDATE SET mode = ?4, "
      "branches = branches + ?5, spent_us = spent_us + ?6",
      key.build, key.seed_base, key.shard, mode, branches, spent_us);
}

std::string mode_of_search(Sqlite& database, const SearchKey& key) {
  if (!has_corpus(database)) {
    return {};
  }
  sqlite::Query rows =
      database.query("SELECT mode FROM searches WHERE build = ?1 AND seed_base = ?2 AND shard = ?3",
                     key.build, key.seed_base, key.shard);
  return rows.step() ? rows.text(0) : std::string();
}

std::int64_t time_searched_us(Sqlite& database, std::int64_t build) {
  return database.integer("SELECT sum(spent_us) FROM searches WHERE build = ?1", build);
}

void save_corpus(Sqlite& database, std::int64_t build, std::int64_t scenario, Corpus& corpus) {
  for (CorpusEntry& entry : corpus.entries()) {
    if (!std::exchange(entry.is_saved, true)) {
      database.run(
          "INSERT OR REPLACE INTO corpus VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, "
          "?12)",
          build, scenario, entry.feature.id, static_cast<int>(entry.feature.kind), entry.name,
          entry.runs, entry.tries, entry.first_us, entry.origin->seed,
          branch_text(entry.origin->branch), entry.feature.at_ms, entry.feature.host);
    }
  }
}

Corpus load_corpus(Sqlite& database, std::int64_t build, std::int64_t scenario) {
  Corpus corpus;
  std::map<std::pair<std::uint64_t, std::string>, std::shared_ptr<const Origin>> origins;
  sqlite::Query rows = database.query(
      "SELECT feature, kind, at_ms, host, seed, points, name, runs, tries, first_us FROM corpus "
      "WHERE build = ?1 AND scenario = ?2",
      build, scenario);
  while (rows.step()) {
    const Feature feature{rows.natural(0),
                          static_cast<Feature::Kind>(rows.natural(1) % Feature::kKinds),
                          rows.integer(2), static_cast<std::uint32_t>(rows.natural(3))};
    std::shared_ptr<const Origin>& origin = origins[{rows.natural(4), rows.text(5)}];
    if (origin == nullptr) {
      origin = std::make_shared<const Origin>(origin_in(database, rows, 4));
    }
    corpus.restore(
        {feature, origin, rows.text(6), rows.natural(7), rows.natural(8), rows.integer(9), true});
  }
  return corpus;
}

std::vector<Origin> earlier_origins(Sqlite& database, std::int64_t build, std::int64_t scenario) {
  std::vector<Origin> origins;
  const std::int64_t earlier = last_build_but(database, build);
  sqlite::Query rows = database.query(
      "SELECT seed, points FROM corpus c JOIN scenarios s ON s.id = c.scenario WHERE build = ?1 "
      "AND s.name = (SELECT name FROM scenarios WHERE id = ?2) GROUP BY seed, points "
      "ORDER BY sum(iif(kind = 0, 100.0, 1.0) / (runs * runs)) DESC, seed, points LIMIT 200",
      earlier, scenario);
  while (rows.step()) {
    origins.push_back(origin_in(database, rows, 0));
  }
  std::ranges::reverse(origins);
  return origins;
}

void drop_old_corpora(Sqlite& database, std::int64_t build) {
  const std::int64_t earlier = last_build_but(database, build);
  database.run("DELETE FROM corpus WHERE build NOT IN (?1, ?2)", build, earlier);
}

void note_suspect(Sqlite& database, std::int64_t scenario, const Origin& origin, bool is_open) {
  database.run(is_open ? "INSERT OR IGNORE INTO suspects VALUES (?1, ?2, ?3)"
                       : "DELETE FROM suspects WHERE scenario = ?1 AND seed = ?2 AND points = ?3",
               scenario, origin.seed, branch_text(origin.branch));
}

std::vector<Origin> suspects_of(Sqlite& database, std::int64_t scenario) {
  std::vector<Origin> origins;
  sqlite::Query rows =
      database.query("SELECT seed, points FROM suspects WHERE scenario = ?1", scenario);
  while (rows.step()) {
    origins.push_back(origin_in(database, rows, 0));
  }
  return origins;
}

void note_failed_branch(Sqlite& database, std::int64_t finding, const FailingRun& run,
                        const Branch& branch) {
  database.run("INSERT OR IGNORE INTO failed_branches VALUES (?1, ?2, ?3, ?4, ?5)", finding,
               run.build, run.scenario, run.seed, branch_text(branch));
}

std::uint64_t further_failed_branches(Sqlite& database, std::int64_t finding) {
  return !has_corpus(database)
             ? 0
             : static_cast<std::uint64_t>(database.integer(
                   "SELECT sum(n - 1) FROM (SELECT count(*) n FROM failed_branches WHERE finding = "
                   "?1 GROUP BY build, scenario, seed)",
                   finding));
}

void note_branched(Sqlite& database, std::int64_t finding, bool is_branch) {
  database.run(is_branch ? "INSERT OR IGNORE INTO branched VALUES (?1)"
                         : "DELETE FROM branched WHERE finding = ?1",
               finding);
}

bool is_branched(Sqlite& database, std::int64_t finding) {
  return has_corpus(database) &&
         database.integer("SELECT count(*) FROM branched WHERE finding = ?1", finding) > 0;
}

bool lacks_trace_of_branch(Sqlite& database, const FailingRun& run) {
  return database.integer(
             "SELECT count(*) FROM findings JOIN branched ON finding = id WHERE trace = '' AND "
             "scenario = ?1 AND seed = ?2",
             run.scenario, run.seed) > 0;
}

SearchTotals search_totals(Sqlite& database) {
  SearchTotals totals;
  if (!has_corpus(database)) {
    return totals;
  }
  const std::int64_t build = last_build_but(database, 0);
  totals.branches =
      static_cast<std::uint64_t>(database.integer("SELECT sum(branches) FROM searches"));
  totals.failed = static_cast<std::uint64_t>(database.integer(
      has_table(database, "aimed_runs")
          ? "SELECT count(*) FROM failed_branches LEFT JOIN aimed_runs USING (build, scenario, "
            "seed, points) WHERE seen IS NULL"
          : "SELECT count(*) FROM failed_branches"));
  totals.branches = std::max(totals.branches, totals.failed);  // a kill loses the latest counts
  totals.spent_us = time_searched_us(database, build);
  sqlite::Query rows = database.query(
      "SELECT kind, min(first_us), max(name) FROM corpus WHERE build = ?1 GROUP BY feature "
      "ORDER BY 2",
      build);
  while (rows.step()) {
    const std::size_t kind = rows.natural(0) % Feature::kKinds;
    auto& growth = totals.growth.at(kind);
    if (growth.empty() || growth.back().first != rows.integer(1)) {
      growth.emplace_back(rows.integer(1), 0);
    }
    growth.back().second = ++totals.features.at(kind);
    if (!rows.text(2).empty()) {
      totals.probes.push_back(rows.text(2));
    }
  }
  return totals;
}

void merge_corpora(Sqlite& into, Sqlite& other, const IdMap& builds, const IdMap& scenarios,
                   const IdMap& findings) {
  if (!has_corpus(other)) {
    return;
  }
  sqlite::Query searches = other.query("SELECT * FROM searches ORDER BY rowid");
  while (searches.step()) {
    into.run(
        "INSERT INTO searches VALUES (?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT DO UPDATE SET "
        "branches = max(branches, ?5), spent_us = max(spent_us, ?6)",
        builds.at(searches.integer(0)), searches.integer(1), searches.integer(2), searches.text(3),
        searches.integer(4), searches.integer(5));
  }
  sqlite::Query suspects = other.query("SELECT * FROM suspects");
  while (suspects.step()) {
    note_suspect(into, scenarios.at(suspects.integer(0)), origin_in(other, suspects, 1), true);
  }
  sqlite::Query failed = other.query("SELECT * FROM failed_branches");
  while (failed.step()) {
    const Origin origin = origin_in(other, failed, 3);
    note_failed_branch(into, findings.at(failed.integer(0)),
                       {builds.at(failed.integer(1)), scenarios.at(failed.integer(2)), origin.seed},
                       origin.branch);
  }
  if (has_table(other, "aimed_runs")) {
    sqlite::Query aimed = other.query("SELECT * FROM aimed_runs");
    while (aimed.step()) {
      into.run("INSERT OR IGNORE INTO aimed_runs VALUES (?1, ?2, ?3, ?4, CAST(?5 AS BLOB))",
               builds.at(aimed.integer(0)), scenarios.at(aimed.integer(1)), aimed.integer(2),
               aimed.text(3), aimed.text(4));
    }
  }
  sqlite::Query rows = other.query("SELECT * FROM corpus");
  while (rows.step()) {
    into.run(
        "INSERT INTO corpus VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12) ON CONFLICT "
        "DO UPDATE SET runs = max(runs, ?6), tries = max(tries, ?7), first_us = min(first_us, ?8)",
        builds.at(rows.integer(0)), scenarios.at(rows.integer(1)), rows.integer(2), rows.integer(3),
        rows.text(4), rows.integer(5), rows.integer(6), rows.integer(7), rows.integer(8),
        rows.text(9), rows.integer(10), rows.integer(11));
  }
}

}  // namespace fuzz
