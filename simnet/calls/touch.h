// What a call reads and changes, and whether the order of two calls can matter.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "simnet/calls/call.h"

namespace calls {

// A database hides the changes of a transaction from plain reads until it commits. So a read does
// not conflict with a `lock`, but with the `commit` that follows it.
enum class Mode : std::uint8_t {
  read,
  lock,    // it locks or changes rows within a transaction
  commit,  // the transaction that has locked them ends
  write,   // both at once
};

// Values by column, as comparable_value() of sql_rows.h gives them.
using RowValues = std::map<std::string, std::string>;
// A value that equals no other one: NULL, or an id that the database has yet to draw.
inline constexpr const char* kNoValue = "(none)";
// In place of a column: a number that only this row of its table has (known_rows.h).
inline constexpr const char* kRowIdentity = "(row)";

bool may_be_equal(const std::string& a, const std::string& b);
bool has_no_value(const RowValues& row);  // in some column
RowValues only_columns(const RowValues& row, const std::set<std::string>& columns);

struct Touch {
  Protocol store = Protocol::unknown;  // unknown: every store
  std::string name = {};               // of a table, key or file; empty: all of the store
  Mode mode = Mode::write;
  // Columns, and the value that all its rows have there, before and afterwards.
  RowValues row = {};
  // Two inserts meet in unique indexes and sequences, whatever their values are.
  bool inserts = false;
  // It may meet writers of other rows too: it frees unique values, or locks the gaps of an index.
  bool meets_all_writers = false;
  // These two are known only from a schema, where unique keys have touches of their own.
  bool only_inserts = false;  // so it commutes with other inserts
  bool locks_shared = false;  // a read that waits for a `lock`, as the check of a foreign key does

  bool operator==(const Touch&) const = default;
};

using Footprint = std::vector<Touch>;  // empty: the call commutes with all others

enum class Grain : std::uint8_t { rows, tables };

// Whether they may concern the same data, whatever they do with it.
bool overlap(const Touch& a, const Touch& b, Grain grain);
bool conflict(const Footprint& a, const Footprint& b, Grain grain);

bool changes_data(const Footprint& footprint);
// False if it only may touch anything.
bool names_data(const Footprint& footprint);
bool is_plain_read(const Footprint& footprint);
// Whether `other` looks at data that `writer` changes. The snapshot of a transaction does not
// count, or each of them would meet all others.
bool looks_at_changes(const Footprint& other, const Footprint& writer);

// Adds those that `to` lacks.
void add_touches(Footprint& to, const Footprint& more);

}  // namespace calls
