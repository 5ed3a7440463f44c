// Each use of a table in a statement, with a condition that every row fulfils which that use can
// concern. Only equalities count, so the condition may allow more rows than the statement does.
//
// It understands SELECT with inner and left joins, subqueries and UNION; UPDATE and DELETE of one
// table; and INSERT, also as an upsert.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "simnet/calls/schema.h"
#include "simnet/calls/sql_rows.h"

namespace calls {

struct UsedColumn {
  std::size_t use = 0;  // in SqlUses::uses
  std::string name = {};
};

struct RowCondition {
  enum class Kind : std::uint8_t { all_of, any_of, has_value, equals_column };

  Kind kind = Kind::all_of;  // without parts, `all_of` always holds and `any_of` never
  std::vector<RowCondition> parts = {};
  UsedColumn column = {};
  std::string value = {};  // as comparable_value() gives it
  UsedColumn other = {};
};

struct TableUse {
  std::string table;
  RowCondition condition = {};  // it may also speak of other uses
};

// By column: a comparable_value(), or kNoValue for NULL. Null: the value is not known.
using GivenValues = std::map<std::string, std::optional<std::string>>;

struct SqlUses {
  std::vector<TableUse> uses = {};         // the first is the table that a write changes
  std::vector<GivenValues> inserted = {};  // the columns that a row lacks get their default
  bool inserts_unknown_rows = false;       // those of a query
  bool is_upsert = false;                  // a row whose unique key is taken is no error
  GivenValues assigned = {};               // by an UPDATE or an upsert
  std::vector<std::string> returned = {};  // the columns of RETURNING; empty for an expression
  bool locks = false;                      // some part has FOR UPDATE or the like
};

// Null: the statement has another form, or names a table that the schema lacks.
std::optional<SqlUses> uses_in(SqlTerms statement, const Schema& schema);

}  // namespace calls
