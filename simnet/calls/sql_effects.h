// What the statements of a call do to their transaction and to the rows of their tables. Whatever
// is not understood has the effect `anything`.
//
// Limits: those of sql.h.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "simnet/calls/call.h"
#include "simnet/calls/sql_rows.h"

namespace calls {

struct SqlEffect {
  enum class Kind : std::uint8_t {
    nothing,  // such as SET
    begin,
    end,  // COMMIT or ROLLBACK
    read,
    lock,  // SELECT ... FOR UPDATE and the like
    insert,
    update,
    remove,
    anything,
  };

  // When its changes take effect, if no transaction is open.
  enum class Commits : std::uint8_t {
    nothing,  // it changes no rows
    at_end,   // as if it stood between BEGIN and COMMIT
    inside,   // perhaps several times, or it needs further messages
  };

  Kind kind = Kind::anything;
  Commits commits = Commits::nothing;
  std::size_t text_begin = 0;  // its place in the text of the call
  std::size_t text_size = 0;
  bool is_simple = false;             // it is no definition, which may contain semicolons
  bool is_procedure = false;          // CALL or DO
  bool reads_last_result = false;     // of MySQL's previous statement, as ROW_COUNT() does
  std::set<std::string> tables = {};  // in lower case
  // As Touch::row. Only a statement on one table, whose condition is a conjunction, has any.
  std::map<std::string, std::string> row = {};
  // Of an INSERT of one row that names no columns: its values, in the form of those in `row`.
  std::vector<std::optional<std::string>> values_by_place = {};
  std::set<std::string> assigned = {};   // as assigned_columns() of sql_rows.h
  std::set<std::string> functions = {};  // in lower case; for Functions::listed
  bool is_plain_insert = false;          // of values, and it fails if a key is taken
  bool only_deletes = false;
  bool changes_isolation = false;  // to a level in which Mode does not hold
  std::optional<bool> sets_autocommit = {};
  std::string triggered_table = {};  // of CREATE TRIGGER
  std::string view = {};             // of CREATE VIEW
};

// What becomes of a statement that calls a function which is not known to be harmless.
enum class Functions : std::uint8_t { may_do_anything, listed };

// One for each statement. REQUIRES: it is a statement of PostgreSQL or MySQL.
std::vector<SqlEffect> sql_effects(const Request& request, Dialect dialect,
                                   Functions functions = Functions::may_do_anything);
// Those of the same statements. None is empty.
std::vector<std::vector<SqlTerm>> terms_of_statements(const Request& request, Dialect dialect);

}  // namespace calls
