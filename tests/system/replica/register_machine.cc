#include "tests/system/replica/register_machine.h"

#include <xxhash.h>

namespace replica_test {
namespace {

std::uint64_t next_hash(std::uint64_t previous, std::uint64_t index, std::string_view payload) {
  return XXH3_64bits_withSeed(payload.data(), payload.size(), previous ^ (index << 1));
}

constexpr std::uint64_t kEntriesPerCommit = 8;

std::int64_t to_sql(std::uint64_t value) { return static_cast<std::int64_t>(value); }

}  // namespace

RegisterMachine::RegisterMachine(env::Env& env, std::uint64_t node)
    : env_(env), node_(node), database_(env.database_file("register.db")) {
  store::Transaction transaction(database_);
  database_.execute(
      "CREATE TABLE IF NOT EXISTS history(idx INTEGER PRIMARY KEY, payload BLOB NOT NULL);"
      "CREATE TABLE IF NOT EXISTS state(id INTEGER PRIMARY KEY, applied INTEGER NOT NULL, "
      "hash INTEGER NOT NULL)");
  load();
  transaction.commit();
  durable_ = applied_;
  tell();
}

void RegisterMachine::load() {
  applied_ = hash_ = 0;
  store::Query state = database_.query("SELECT applied, hash FROM state WHERE id = 1");
  std::uint64_t applied = 0;
  std::uint64_t expected = 0;
  if (state.step()) {
    applied = static_cast<std::uint64_t>(state.integer(0));
    expected = static_cast<std::uint64_t>(state.integer(1));
  }
  std::uint64_t hash = 0;
  std::uint64_t count = 0;
  store::Query rows = database_.query("SELECT idx, payload FROM history ORDER BY idx");
  while (rows.step()) {
    hash = next_hash(hash, static_cast<std::uint64_t>(rows.integer(0)), rows.text(1));
    ++count;
  }
  if (hash == expected && count == applied) {
    applied_ = applied;
    hash_ = hash;
  } else {
    forgot_ = true;
    database_.run("DELETE FROM history");
    database_.run("DELETE FROM state");
  }
}

void RegisterMachine::insert(std::uint64_t index, std::string_view payload) {
  database_.run("INSERT INTO history(idx, payload) VALUES(?1, ?2)", to_sql(index), payload);
  hash_ = next_hash(hash_, index, payload);
  applied_ = index;
}

void RegisterMachine::save_state() {
  database_.run("INSERT OR REPLACE INTO state(id, applied, hash) VALUES(1, ?1, ?2)",
                to_sql(applied_), to_sql(hash_));
}

void RegisterMachine::tell() {
  const Applied event{node_, applied_, hash_};
  env_.emit(event);
}

void RegisterMachine::apply(std::uint64_t index, std::uint64_t, std::string_view payload) {
  if (index != applied_ + 1) {
    throw std::logic_error("applied out of order");
  }
  if (!open_) {
    open_.emplace(database_);
  }
  insert(index, payload);
  save_state();
  if (index % kEntriesPerCommit == 0) {
    make_durable();
  }
  tell();
}

void RegisterMachine::make_durable() {
  if (open_) {
    open_->commit();
    open_.reset();
  }
  durable_ = applied_;
}

std::vector<Written> RegisterMachine::history() {
  std::vector<Written> result;
  std::uint64_t hash = 0;
  store::Query rows = database_.query("SELECT idx, payload FROM history ORDER BY idx");
  while (rows.step()) {
    const auto index = static_cast<std::uint64_t>(rows.integer(0));
    result.push_back({index, rows.text(1)});
    hash = next_hash(hash, index, result.back().value);
  }
  if (hash != hash_) {
    throw store::Error(SQLITE_CORRUPT, "a row is not what was written");
  }
  return result;
}

// Only a few pages at a time, so that entries are applied in between.
bool RegisterMachine::write_checkpoint(const env::DatabaseFile& file) {
  constexpr int kPages = 3;
  make_durable();
  if (!checkpoint_ || checkpoint_->is_done()) {
    checkpoint_.emplace(database_, file);
  }
  if (!checkpoint_->go_on(kPages)) {
    return false;
  }
  checkpoint_.reset();
  return true;
}

void RegisterMachine::restore(const env::DatabaseFile& checkpoint) {
  checkpoint_.reset();
  make_durable();
  database_.replace_with(checkpoint);
  load();
  durable_ = applied_;
  tell();
}

}  // namespace replica_test
