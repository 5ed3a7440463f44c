#include "system/lottery/bank/bank_books.h"

#include <algorithm>

#include "system/lottery/protocol/settlement_rows.h"
#include "system/probe/probe.h"

namespace lottery {
namespace {

std::string outcome_for(std::string_view kind, std::string_view card) {
  const bool refused = card.find("declined") != std::string_view::npos;
  if (kind == "charge") {
    return refused ? "declined" : "captured";
  }
  if (kind == "payout") {
    return refused ? "rejected" : "paid";
  }
  return "refunded";
}

bool refuses(std::string_view outcome) { return outcome == "declined" || outcome == "rejected"; }

}  // namespace

// The release 9597489 made the tables of version 1, but did not count.
const store::Schema& bank_schema() {
  static const store::Step first{
      "CREATE TABLE IF NOT EXISTS outcomes(number INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE,"
      " outcome TEXT NOT NULL, reference TEXT NOT NULL, at_us INTEGER NOT NULL);"
      "CREATE TABLE IF NOT EXISTS journal(sequence INTEGER PRIMARY KEY, kind TEXT NOT NULL,"
      " key TEXT NOT NULL, reference TEXT NOT NULL, amount INTEGER NOT NULL,"
      " at_us INTEGER NOT NULL, again INTEGER NOT NULL);"
      "CREATE INDEX IF NOT EXISTS journal_keys ON journal(key);"
      "CREATE TABLE IF NOT EXISTS promise(id INTEGER PRIMARY KEY, as_of_us INTEGER NOT NULL);"};
  static const store::Schema schema{"bank.db", 0, {first}};
  return schema;
}

BankBooks::BankBooks(env::Env& env, BankTerms terms)
    : env_(env), terms_(terms), books_(env.database_file("bank.db")) {
  store::migrate(books_, bank_schema());
  now_us_ = books_.integer(
      "SELECT max((SELECT coalesce(max(as_of_us), 0) FROM promise),"
      " coalesce((SELECT at_us FROM journal ORDER BY sequence DESC LIMIT 1), 0))");
}

std::int64_t BankBooks::now_us() {
  now_us_ = std::max(now_us_, env::to_unix_us(env_.wall_now()));
  return now_us_;
}

void BankBooks::tell_last_decisions_again() {
  store::Query movements = books_.query(
      "SELECT sequence, kind, key, reference, amount, again FROM journal"
      " WHERE sequence > (SELECT max(sequence) FROM journal) - ?1 ORDER BY sequence",
      static_cast<std::int64_t>(kTogether));
  while (movements.step()) {
    probe::hit<"bank.restarted_with_books">();
    BankMoved moved{movements.integer(0), movements.text(1),    movements.text(2),
                    movements.text(3),    movements.integer(4), movements.integer(5)};
    env_.emit(moved);
  }
  store::Query decisions = books_.query(
      "SELECT key, reference, outcome FROM outcomes"
      " WHERE number > (SELECT max(number) FROM outcomes) - ?1 ORDER BY number",
      static_cast<std::int64_t>(kTogether));
  while (decisions.step()) {
    if (refuses(decisions.text(2))) {
      BankDeclined declined{decisions.text(0), decisions.text(1)};
      env_.emit(declined);
    }
  }
}

std::string BankBooks::outcome(std::string_view key, std::int64_t older_than_us) {
  store::Query query = books_.query("SELECT outcome, at_us FROM outcomes WHERE key = ?1", key);
  if (!query.step()) {
    return {};
  }
  const std::int64_t age_us = now_us() - query.integer(1);
  if (terms_.keys_kept_us > 0 && age_us >= terms_.keys_kept_us) {
    probe::hit<"bank.key_kept_long_enough">();
    return {};
  }
  const bool shown = age_us >= older_than_us;
  probe::hit_if<"bank.query_came_too_early">(!shown);
  return shown ? query.text(0) : std::string();
}

bool BankBooks::moved_before(const std::string& key) {
  store::Query query = books_.query("SELECT max(at_us) FROM journal WHERE key = ?1", key);
  return query.step() && query.integer(0) > 0 &&
         (terms_.keys_kept_us == 0 || now_us() - query.integer(0) < terms_.keys_kept_us);
}

std::vector<std::string> BankBooks::decide(const std::vector<MoneyCall>& calls) {
  std::vector<std::string> outcomes;
  std::vector<BankMoved> moved;
  store::Transaction transaction(books_);
  for (const MoneyCall& call : calls) {
    outcomes.push_back(decide(call, moved));
  }
  transaction.commit();
  for (const BankMoved& movement : moved) {
    env_.emit(movement);
  }
  for (std::size_t i = 0; i < calls.size(); ++i) {
    if (refuses(outcomes[i])) {
      BankDeclined declined{calls[i].key, calls[i].request.reference};
      env_.emit(declined);
    }
  }
  return outcomes;
}

std::string BankBooks::decide(const MoneyCall& call, std::vector<BankMoved>& moved) {
  const BankRequest& request = call.request;
  const std::int64_t at_us = now_us();
  if (request.not_after_us > 0 && at_us >= request.not_after_us) {
    probe::hit<"bank.call_came_too_late">();
    return {};
  }
  const std::string outcome = outcome_for(call.kind, request.card);
  books_.run(
      "INSERT OR REPLACE INTO outcomes(key, outcome, reference, at_us) VALUES(?1, ?2, ?3, ?4)",
      call.key, outcome, request.reference, at_us);
  if (!refuses(outcome)) {
    store::Query next = books_.query("SELECT coalesce(max(sequence), 0) + 1 FROM journal");
    next.step();
    const std::int64_t again = moved_before(call.key) ? 1 : 0;
    moved.push_back(
        {next.integer(0), call.kind, call.key, request.reference, request.amount, again});
    books_.run(
        "INSERT INTO journal(sequence, kind, key, reference, amount, at_us, again)"
        " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7)",
        moved.back().sequence, call.kind, call.key, request.reference, request.amount, at_us,
        again);
  }
  return outcome;
}

bool BankBooks::has_records() {
  return books_.query("SELECT 1 FROM outcomes UNION ALL SELECT 1 FROM journal").step();
}

std::int64_t BankBooks::last_row() { return books_.integer("SELECT max(sequence) FROM journal"); }

void BankBooks::forget(std::string_view key) {
  books_.run("DELETE FROM outcomes WHERE key = ?1", key);
}

SettlementFile BankBooks::settlement(std::int64_t after, std::int64_t lag_us) {
  SettlementFile file;
  const std::int64_t until_us = now_us() - lag_us;
  store::Query rows = books_.query(
      "SELECT sequence, kind, key, reference, amount FROM journal"
      " WHERE sequence > ?1 AND at_us <= ?2 ORDER BY sequence LIMIT ?3",
      after, until_us, kRowsPerFile.get());
  while (rows.step()) {
    file.rows.push_back(
        {rows.integer(0), rows.text(1), rows.text(2), rows.text(3), rows.integer(4)});
  }
  if (file.rows.size() < static_cast<std::size_t>(kRowsPerFile) && terms_.keys_kept_us > 0) {
    promise(until_us);
    file.as_of_us = until_us;
  }
  return file;
}

// Without it, a restart with a clock that is behind could execute a call that the file excluded.
void BankBooks::promise(std::int64_t as_of_us) {
  books_.run("INSERT OR REPLACE INTO promise(id, as_of_us) VALUES(1, ?1)", as_of_us);
}

}  // namespace lottery
