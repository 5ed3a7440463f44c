// A state of the ledger is its rows: those that name no buyer, and those of each buyer. This puts
// such a state into one database in memory, and tells what a command has made of it.
//
// Normalised, because it would make equal states differ:
// - the number of an idempotency row, and the index of an entry;
// - how often a call was handed out, beyond once, and when its lease ends. No call is due unless a
//   Shift makes it so. The ledger checks that no rule tells the larger counts apart (ledger.h).
// Left out, because the rules of purchases only append to them: the outbox and the jobs.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "properties/lottery/purchases/bounds.h"
#include "properties/lottery/purchases/known.h"
#include "system/store/database.h"

namespace purchases {

struct Table {
  std::string name;
  std::vector<std::string> columns;
  std::vector<std::size_t> key;  // the columns that find a row
  std::string insert;            // SQL
  std::string remove;
};

struct Row {
  const Table* table = nullptr;
  std::vector<std::string> values;

  std::size_t place_of(std::string_view column) const;
  const std::string& text(std::string_view column) const { return values[place_of(column)]; }
  std::int64_t number(std::string_view column) const { return std::stoll(text(column)); }
  std::string joined() const;
};

struct Rows {
  Id id = 0;
  std::vector<const Row*> all;  // by address
};

// First the shared rows, then those of each buyer.
using Slots = std::vector<const Rows*>;

class RowStore {
 public:
  // Ownership: all three outlive this. REQUIRES: the database has the ledger's schema and no rows.
  RowStore(store::Database& database, exhaustive::Parts& parts, const Bounds& bounds,
           bool forgets_refusals);

  const Rows* at(Id id);
  // REQUIRES: no transaction is open, and every change since the last load() was rolled back.
  void load(const Slots& slots);
  const Slots& loaded() const { return loaded_; }

  // The rows of this buyer whose count of hand-outs stands for all larger ones too.
  std::vector<const Row*> with_capped_sends(std::size_t slot) const;
  // Gives such a row a larger count. REQUIRES: the transaction is rolled back afterwards.
  void raise_sends(const Row* row, std::size_t slot, std::int64_t by);

  // Changes are recorded between these two calls.
  void record();
  struct Recorded {
    Slots slots;
    bool is_untouched = false;  // the database is exactly as it was loaded
  };
  Recorded recorded();

 private:
  // A row as the database has it.
  struct Stored {
    std::size_t slot = 0;
    const Row* row = nullptr;  // normalised; null: it is dropped
    std::string number;        // if so, of its idempotency row
  };

  void watch(const std::string& table);
  static void on_change(sqlite3_context* context, int count, sqlite3_value** values);
  Row parsed(std::string_view text) const;
  const Row* interned(const std::string& text);
  const Rows* rows_of(std::vector<const Row*> all);
  std::optional<std::int64_t> cap_of_sends(const Row& row) const;
  Stored normalised(const std::string& text);
  const Row& for_slot(const Row* row, std::size_t slot);
  std::string hash_under(const std::string& key, std::size_t buyer) const;

  store::Database& database_;
  exhaustive::Parts& parts_;
  const Bounds& bounds_;
  const bool forgets_refusals_;
  std::map<std::string, Table, std::less<>> tables_;
  std::unordered_map<std::string, Row> rows_;
  std::unordered_map<std::string, Stored> stored_;
  std::map<std::pair<const Row*, std::size_t>, Row> concrete_;
  std::map<std::vector<const Row*>, Rows> sets_;
  std::unordered_map<Id, const Rows*> by_id_;
  Slots loaded_;
  bool records_ = false;
  std::vector<std::pair<std::string, int>> changes_;  // rows that came (1) and went (-1)
};

}  // namespace purchases
