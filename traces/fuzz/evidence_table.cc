#include "traces/fuzz/evidence_table.h"
#include "properties/engine/observed/coverage.h"

namespace fuzz {

Evidence evidence_in(Sqlite& database, const std::string& text) {
  try {
    return evidence_from(faults::Json::parse(text));
  } catch (const faults::Json::exception&) {
    throw faults::InputError(database.path() + ": this database is damaged (evidence.json)");
  }
}

Evidence note_evidence(Sqlite& database, const EvidenceKey& key, Evidence evidence,
                       bool has_faults) {
  {
    sqlite::Query rows = database.query(
        "SELECT json FROM evidence WHERE build = ?1 AND scenario = ?2 AND shard = ?3", key.build,
        key.scenario, key.shard);
    if (rows.step()) {
      const Evidence before = evidence_in(database, rows.text(0));
      traces::BlindSpots lasting = before.blind_spots;
      std::erase_if(lasting, [has_faults](const traces::BlindSpot& it) {
        using enum traces::BlindSpot::Kind;
        return it.kind == host_problem || (it.kind == no_fault && has_faults);
      });
      traces::add(evidence.blind_spots, lasting);
      evidence.undecided_runs += before.undecided_runs;
      evidence.aimed = evidence.aimed ? evidence.aimed : before.aimed;
    }
  }
  // The planner recomputes all untried faults from `aimed_runs`. Reports need only the next ones.
  constexpr std::size_t kUntriedKept = 500;
  Evidence stored = evidence;
  if (stored.aimed && stored.aimed->left.size() > kUntriedKept) {
    aim::Coverage shorter = *stored.aimed;
    shorter.left.resize(kUntriedKept);
    stored.aimed = std::make_shared<aim::Coverage>(std::move(shorter));
  }
  database.run("INSERT OR REPLACE INTO evidence VALUES (?1, ?2, ?3, ?4)", key.build, key.scenario,
               key.shard,
               json_of(stored, {}).dump(-1, ' ', false, faults::Json::error_handler_t::replace));
  return evidence;
}

// A scenario of one name gets a new row when its files change. Only the latest one counts.
Evidence noted_evidence(Sqlite& database) {
  Evidence all;
  if (has_table(database, "evidence")) {
    sqlite::Query rows = database.query(
        "WITH noted AS (SELECT e.rowid AS position, e.*, s.name FROM evidence e JOIN scenarios s "
        "ON s.id = e.scenario) SELECT json FROM noted n WHERE build = (SELECT build FROM noted "
        "ORDER BY position DESC) AND scenario = (SELECT scenario FROM noted WHERE name = n.name "
        "ORDER BY position DESC) ORDER BY scenario, shard");
    while (rows.step()) {
      add(all, evidence_in(database, rows.text(0)));
    }
  }
  return all;
}

}  // namespace fuzz
