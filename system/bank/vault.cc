#include "system/bank/vault.h"

#include <utility>

#include "system/crypto/sha256.h"
#include "system/rpc/parse.h"

namespace bank {
namespace {

// `parent`: what a list of this kind can be narrowed to. journal.h explains its table.
const store::Schema& vault_schema() {
  static const store::Step first{R"sql(
CREATE TABLE objects(number INTEGER PRIMARY KEY, id TEXT NOT NULL UNIQUE, kind TEXT NOT NULL,
  parent TEXT NOT NULL, made_us INTEGER NOT NULL, json TEXT NOT NULL);
CREATE INDEX objects_kinds ON objects(kind);
CREATE INDEX objects_parents ON objects(parent, kind) WHERE parent <> '';
CREATE TABLE answers(key TEXT PRIMARY KEY, request TEXT NOT NULL, status INTEGER NOT NULL,
  body TEXT NOT NULL, made_us INTEGER NOT NULL);
CREATE TABLE tasks(number INTEGER PRIMARY KEY, due_us INTEGER NOT NULL, what TEXT NOT NULL,
  id TEXT NOT NULL);
CREATE TABLE journal(sequence INTEGER PRIMARY KEY, kind TEXT NOT NULL, name TEXT NOT NULL,
  reference TEXT NOT NULL, since TEXT NOT NULL, amount INTEGER NOT NULL, movement TEXT NOT NULL,
  object TEXT NOT NULL, key TEXT NOT NULL, label TEXT NOT NULL, likeness TEXT NOT NULL,
  twin INTEGER NOT NULL, advice TEXT NOT NULL);
CREATE INDEX journal_alike ON journal(likeness) WHERE likeness <> '';
CREATE TABLE running(ran_us INTEGER NOT NULL);
INSERT INTO running VALUES (0);
)sql"};
  static const store::Schema schema{"payments.db", 0, {first}};
  return schema;
}

std::string account_in(std::string_view stored_kind) {
  const std::size_t end = stored_kind.find('\n');
  return std::string(stored_kind.substr(0, end == stored_kind.npos ? 0 : end));
}

}  // namespace

std::string text_in(const Json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? found->get<std::string>() : std::string();
}

Vault::Vault(env::Env& env, const env::DatabaseFile& file, std::uint64_t seed)
    : env_(env), database_(file), seed_(seed), started_(env.now()) {
  store::migrate(database_, vault_schema());
  ran_before_us_ = database_.integer("SELECT ran_us FROM running");
}

std::int64_t Vault::ran_us() const {
  return ran_before_us_ + (env_.now() - started_) / std::chrono::microseconds(1);
}

std::int64_t Vault::now_s() const { return env::to_unix_us(env_.wall_now()) / 1'000'000; }

void Vault::note_time() { database_.run("UPDATE running SET ran_us = ?1", ran_us()); }

std::string Vault::in_account(std::string_view kind_or_key) const {
  return (account_.empty() ? "" : account_ + "\n") + std::string(kind_or_key);
}

std::string Vault::account_of(std::string_view id) {
  store::Query row = database_.query("SELECT kind FROM objects WHERE id = ?1", id);
  return row.step() ? account_in(row.view(0)) : std::string();
}

Json Vault::add(std::string_view prefix, std::string_view kind, const Json& members,
                std::string_view parent) {
  const std::int64_t number = database_.integer("SELECT coalesce(max(number), 0) FROM objects") + 1;
  const std::string id =
      std::string(prefix) + "_" +
      crypto::hex_of(crypto::sha256(std::to_string(seed_) + " " + std::to_string(number)))
          .substr(0, 24);
  Json object{{"id", id}, {"object", kind}, {"created", now_s()}};
  object.update(members);
  database_.run("INSERT INTO objects VALUES (?1, ?2, ?3, ?4, ?5, ?6)", number, id, in_account(kind),
                parent.empty() ? std::string_view("") : parent, ran_us(), rpc::text_of(object));
  return object;
}

void Vault::save(const Json& object) {
  database_.run("UPDATE objects SET json = ?2 WHERE id = ?1", text_in(object, "id"),
                rpc::text_of(object));
}

void Vault::set_parent(std::string_view id, std::string_view parent) {
  database_.run("UPDATE objects SET parent = ?2 WHERE id = ?1", id, parent);
}

std::string Vault::parent_of(std::string_view id) {
  store::Query row = database_.query("SELECT parent FROM objects WHERE id = ?1", id);
  return row.step() ? row.text(0) : std::string();
}

Json Vault::child_of(std::string parent, std::string kind) {
  store::Query row = choose({std::move(kind), std::move(parent)});
  return row.step() ? rpc::parse(row.view(0)) : Json();
}

Json Vault::find(std::string_view id, std::string_view kind) {
  store::Query row = database_.query("SELECT kind, json FROM objects WHERE id = ?1", id);
  return row.step() && (kind.empty() ? account_in(row.view(0)) == account_
                                     : row.view(0) == in_account(kind))
             ? rpc::parse(row.view(1))
             : Json();
}

Json Vault::get(const std::string& id, std::string_view kind, std::string_view parameter) {
  Json object = find(id, kind);
  if (object.is_null() || object.contains("deleted")) {
    throw Invalid("resource_missing", parameter, "No such " + std::string(kind) + ": '" + id + "'",
                  parameter == "id" ? 404 : 400);
  }
  return object;
}

std::int64_t Vault::number_of(std::string_view id) {
  return database_.integer("SELECT number FROM objects WHERE id = ?1", id);
}

void Vault::hide(std::string_view id, std::int64_t for_us) {
  std::erase_if(hidden_until_us_,
                [now_us = ran_us()](const auto& each) { return each.second <= now_us; });
  hidden_until_us_.emplace(id, ran_us() + for_us);
}

bool Vault::is_hidden(std::string_view id) {
  const auto found = hidden_until_us_.find(id);
  return found != hidden_until_us_.end() && ran_us() < found->second;
}

store::Query Vault::choose(const Choice& choice) {
  const std::string sql =
      std::string(
          "SELECT json FROM objects WHERE kind = ?1 AND number < ?2 AND number > ?3 AND "
          "made_us <= ?4 AND ") +
      (choice.parent ? "parent = ?5 AND parent <> ''" : "?5 = ''") + " ORDER BY number" +
      (choice.from_oldest ? "" : " DESC");
  return database_.query(sql, in_account(choice.kind), choice.older_than, choice.newer_than,
                         choice.made_until_us, choice.parent.value_or(""));
}

std::optional<KeptAnswer> Vault::answer_under(std::string_view key, std::int64_t kept_us) {
  store::Query row =
      database_.query("SELECT request, status, body FROM answers WHERE key = ?1 AND made_us > ?2",
                      in_account(key), ran_us() - kept_us);
  if (!row.step()) {
    return std::nullopt;
  }
  return KeptAnswer{row.text(0), static_cast<int>(row.integer(1)), row.text(2)};
}

void Vault::keep(std::string_view key, const KeptAnswer& answer) {
  database_.run("INSERT OR REPLACE INTO answers VALUES (?1, ?2, ?3, ?4, ?5)", in_account(key),
                answer.request, static_cast<std::int64_t>(answer.status), answer.body, ran_us());
}

Task Vault::plan(std::string what, std::string id, std::int64_t after_us) {
  Task task{0, ran_us() + after_us, std::move(what), std::move(id)};
  database_.run("INSERT INTO tasks(due_us, what, id) VALUES (?1, ?2, ?3)", task.due_us, task.what,
                task.id);
  task.number = database_.last_row();
  return task;
}

void Vault::strike(const Task& task) {
  database_.run("DELETE FROM tasks WHERE number = ?1", task.number);
}

std::vector<Task> Vault::tasks() {
  return database_.query("SELECT * FROM tasks ORDER BY number").all([](const store::Query& row) {
    return Task{row.integer(0), row.integer(1), row.text(2), row.text(3)};
  });
}

}  // namespace bank
