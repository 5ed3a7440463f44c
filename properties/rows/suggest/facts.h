// A sample, sorted by table and row: what has happened to each row, and for which request.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "properties/rows/suggest/suggest.h"

namespace suggest {

using rows::Row;
using rows::Value;

// A number with four decimals, so that sums are exact.
using Fixed = std::int64_t;
inline constexpr Fixed kOne = 10'000;
// Nothing: it is no number, or is too large to be a quantity.
std::optional<Fixed> fixed_in(const Value& value);

// In place of a request: a job or a webhook.
inline constexpr std::size_t kBackground = SIZE_MAX;

// A moment at which a database has committed, or the bank has moved money.
struct Step {
  std::int64_t at_us = 0;
  std::size_t request = kBackground;  // in Sample::requests
};

// A row that the run has inserted, changed or deleted. An empty Row stands for none.
struct Life {
  struct Version {
    std::size_t step = 0;
    Row before;
    Row after;
  };

  bool is_new() const { return versions.front().before.empty(); }
  const Row& last() const { return versions.back().after; }
  const Row& as_of(std::size_t step) const;

  std::vector<Version> versions;  // at least one
};

// A column that says how far a row has come.
struct StateColumn {
  // For `by_null`, each value but NULL becomes the empty text.
  Value state_of(const Row& row) const { return by_null && row[column] ? "" : row[column]; }

  std::size_t column = 0;
  bool by_null = false;  // as paid_at
};

// The rows in certain states.
struct Selection {
  bool has(const Row& row) const {
    return !row.empty() && (!required || row[*required]) &&
           (!by || states.contains(by->state_of(row)));
  }
  bool has_provisional_state() const;

  std::optional<StateColumn> by = {};  // nothing: all rows
  std::set<Value> states = {};
  std::optional<std::size_t> required = {};  // a column that must not be NULL
};

struct TableFacts;

struct Reference {
  // Null: there is none at the end of the run.
  const Row* parent_of(const Row& child) const;
  // Null also if the run has not written the parent.
  const Life* life_of_parent(const Row& child) const;

  std::size_t column = 0;
  const TableFacts* parent = nullptr;
  std::size_t parent_column = 0;
  // The parent's rows at the start and at the end, by that column.
  std::map<Value, const Row*> first_parents = {};
  std::map<Value, const Row*> last_parents = {};
};

struct TableFacts {
  const std::string& name() const { return end->name; }
  const std::string& column_name(std::size_t column) const { return end->columns[column].name; }
  bool has_new_rows() const;
  bool is_updated(std::size_t column) const;
  bool has_fallen(std::size_t column) const;
  // Whether it has numbers, and they are no ids, times, states or bookkeeping.
  bool is_quantity(std::size_t column) const;
  // The one that says most. Nothing: it has none.
  std::optional<StateColumn> main_state() const;
  // The states in which the run has left the rows that it has written. A correct run with faults
  // may have others, such as "failed".
  Selection finished() const;
  // The same, without states such as "expired" and "rejected".
  Selection valid() const;

  const rows::Table* start = nullptr;
  const rows::Table* end = nullptr;
  std::string machine = {};
  rows::Engine engine = rows::Engine::sqlite;
  std::vector<Life> lives = {};
  bool is_record = false;
  std::vector<StateColumn> state_columns = {};
  // Such as cancelled_at. Each has one value throughout, and only rows with that value count.
  std::vector<std::size_t> undoing_columns = {};
  std::set<Value> undone_states = {};    // of the main state
  std::vector<std::size_t> levels = {};  // the quantities of stock or money that are updated
  std::vector<Reference> references = {};
  std::vector<std::size_t> optional_references = {};  // which only some of the new rows have
};

struct Facts {
  // Ownership: `of` outlives it.
  explicit Facts(const Sample& of);
  Facts(const Facts&) = delete;
  Facts& operator=(const Facts&) = delete;
  ~Facts() = default;

  std::size_t step_at(std::int64_t at_us) const;  // REQUIRES: there is one
  std::size_t request_at(std::int64_t at_us) const;
  // The last step of the same request. For the background, the last of all.
  std::size_t end_of_work(std::size_t step) const;
  // As Check::database.
  std::string database_of(const TableFacts& table) const;

  const Sample& sample;
  std::vector<Step> steps;
  std::deque<TableFacts> tables;  // of SQL, as far as they could be read
  std::deque<TableFacts> of_redis;
};

}  // namespace suggest
