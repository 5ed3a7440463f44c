#include "traces/fuzz/notes.h"

#include <sstream>

#include "system/text/text.h"
#include "traces/fuzz/evidence_table.h"
#include "traces/fuzz/rows.h"

namespace fuzz {
namespace {

constexpr const char* kNoteTables = R"sql(
CREATE TABLE IF NOT EXISTS idle (
  build INTEGER NOT NULL REFERENCES builds, scenario INTEGER NOT NULL REFERENCES scenarios,
  properties TEXT NOT NULL, UNIQUE (build, scenario));
CREATE TABLE IF NOT EXISTS known (finding INTEGER PRIMARY KEY REFERENCES findings);
CREATE TABLE IF NOT EXISTS folder (path TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS evidence (
  build INTEGER NOT NULL REFERENCES builds, scenario INTEGER NOT NULL REFERENCES scenarios,
  shard INTEGER NOT NULL, json TEXT NOT NULL, UNIQUE (build, scenario, shard));
)sql";

bool has_notes(Sqlite& database) { return has_table(database, "idle"); }

std::set<std::string> noted_ids(const std::string& text) {
  std::set<std::string> ids;
  std::istringstream words(text);
  for (std::string id; words >> id;) {
    ids.insert(id);
  }
  return ids;
}

}  // namespace

void add_note_tables(Sqlite& database) { database.execute(kNoteTables); }

void note_idle(Sqlite& database, std::int64_t build, std::int64_t scenario,
               std::set<std::string> properties) {
  {
    sqlite::Query rows = database.query(
        "SELECT properties FROM idle WHERE build = ?1 AND scenario = ?2", build, scenario);
    if (rows.step()) {
      const std::set<std::string> before = noted_ids(rows.text(0));
      std::erase_if(properties, [&](const std::string& id) { return !before.contains(id); });
    }
  }
  database.run("INSERT OR REPLACE INTO idle VALUES (?1, ?2, ?3)", build, scenario,
               fmt::format("{}", fmt::join(properties, " ")));
}

std::map<std::string, std::set<std::string>> idle_properties(Sqlite& database) {
  std::map<std::string, std::set<std::string>> idle;
  if (has_notes(database)) {
    sqlite::Query rows = database.query(
        "SELECT s.name, properties FROM idle i JOIN scenarios s ON s.id = i.scenario "
        "ORDER BY i.rowid");
    while (rows.step()) {
      idle[rows.text(0)] = noted_ids(rows.text(1));
    }
  }
  return idle;
}

void note_last_campaign(Sqlite& database, const LastCampaign& last) {
  database.execute("DELETE FROM folder; DELETE FROM known");
  database.run("INSERT INTO folder VALUES (?1)", last.folder);
  for (const std::int64_t finding : last.known) {
    database.run("INSERT INTO known VALUES (?1)", finding);
  }
}

LastCampaign last_campaign(Sqlite& database) {
  LastCampaign last;
  if (has_notes(database)) {
    sqlite::Query folder = database.query("SELECT path FROM folder");
    last.folder = folder.step() ? folder.text(0) : "";
    sqlite::Query known = database.query("SELECT finding FROM known");
    while (known.step()) {
      last.known.insert(known.integer(0));
    }
  }
  return last;
}

void merge_notes(Sqlite& into, Sqlite& other, const IdMap& builds, const IdMap& scenarios,
                 const IdMap& findings) {
  if (!has_notes(other)) {
    return;
  }
  add_note_tables(into);
  sqlite::Query rows = other.query("SELECT build, scenario, properties FROM idle ORDER BY rowid");
  while (rows.step()) {
    note_idle(into, builds.at(rows.integer(0)), scenarios.at(rows.integer(1)),
              noted_ids(rows.text(2)));
  }
  if (has_table(other, "evidence")) {
    sqlite::Query noted =
        other.query("SELECT build, scenario, shard, json FROM evidence ORDER BY rowid");
    while (noted.step()) {
      const Evidence evidence = evidence_in(other, noted.text(3));
      note_evidence(into,
                    {.build = builds.at(noted.integer(0)),
                     .scenario = scenarios.at(noted.integer(1)),
                     .shard = noted.natural(2)},
                    evidence, !has_kind(evidence.blind_spots, traces::BlindSpot::Kind::no_fault));
    }
  }
  const LastCampaign theirs = last_campaign(other);
  LastCampaign last = last_campaign(into);
  last.folder = last.folder.empty() ? theirs.folder : last.folder;
  for (const std::int64_t finding : theirs.known) {
    last.known.insert(findings.at(finding));
  }
  note_last_campaign(into, last);
}

}  // namespace fuzz
