// The changes of a run's rows (rows/history.h), each with the statement that has made it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "properties/rows/history.h"
#include "properties/rows/renaming.h"
#include "traces/explain/run.h"

namespace run_diff {

struct Effect {
  const rows::Change* change = nullptr;
  const rows::Table* table = nullptr;
  // The statement. Of SQLite, whose statements are not seen, the request. May be story::kNobody.
  std::size_t call = story::kNobody;
  bool is_indirect = false;  // the statement does not name the table
  std::size_t row = 0;       // in RowEffects::rows()
  // Equal for the same change in another run. Empty: it changes only times and tokens.
  std::string signature = {};
};

struct RowLife {
  std::string identity;  // equal for the same row in another run, whatever its id is there
  const rows::Table* table = nullptr;
  bool has_plain_key = false;             // without an id or a token that the run has made
  std::vector<std::size_t> effects = {};  // in their order
};

class RowEffects {
 public:
  // Ownership: all outlive it.
  RowEffects(const Run& run, const rows::History& history, const rows::Renaming& renaming);

  const std::vector<Effect>& all() const { return effects_; }
  const std::vector<RowLife>& rows() const { return rows_; }  // those that have changed
  const RowLife* find(const std::string& identity) const;
  // Empty: it is deleted.
  const rows::Row& final_row(const RowLife& row) const {
    return effects_[row.effects.back()].change->after;
  }

 private:
  void find_call(Effect& effect) const;
  std::size_t request_at(const rows::Change& change) const;
  std::size_t row_of(const Effect& effect);
  std::string signature_of(const Effect& effect) const;

  const Run& run_;
  const rows::History& history_;
  const rows::Renaming& renaming_;
  std::vector<Effect> effects_;
  std::vector<RowLife> rows_;
  std::map<std::pair<std::string, rows::Row>, std::size_t> by_key_;  // with the name of its table
  std::map<std::string, std::size_t> by_identity_;
};

// Whether the call names the table of this row; for Redis, its key.
bool names_row(const story::CallRow& call, const rows::Table& table, const rows::Row& row);
// False if a condition or a value of the statement rules the row out.
bool may_concern(const story::CallRow& call, const rows::Table& table, const rows::Row& row);
// Whether the statement has the name of a column that this change alters.
bool names_changed_column(const story::CallRow& call, const Effect& effect);

}  // namespace run_diff
