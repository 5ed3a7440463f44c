// What a database's catalog says about the effects of statements beyond the tables that they name.
//
// Names are in lower case and without their schema. Objects of equal name are one, also on
// different servers, because one may replicate the other.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "simnet/calls/sql_effects.h"
#include "simnet/calls/touch.h"

namespace calls {

// Code that runs inside the database, such as a function or the query of a view. Of its text only
// the names are known, so it is taken to use each table and routine that it mentions.
struct StoredCode {
  std::set<std::string> names = {};
  bool writes = false;      // or locks
  bool is_unknown = false;  // its text is hidden, is no SQL, or builds statements at run time

  void add(const StoredCode& other);
};

StoredCode stored_code_of(std::string_view text, Dialect dialect);

struct Schema {
  struct Column {
    std::string name;
    bool has_default = false;
    bool is_drawn = false;     // its default is from a sequence, or a UUID
    bool is_computed = false;  // it may change although a statement does not set it
  };
  struct ForeignKey {
    std::string parent;
    std::map<std::string, std::string> columns;  // with those of the parent
  };
  struct Table {
    std::vector<Column> columns = {};
    // Empty sets: the columns are not known. The key of a partial index also has a name that is no
    // column, because any change may bring a row into it.
    std::vector<std::set<std::string>> unique_keys = {};
    std::vector<ForeignKey> foreign_keys = {};
    std::string parent = {};    // of which it is a partition, or from which it inherits
    bool is_view = false;       // a write goes to the tables of `on_use`
    StoredCode on_use = {};     // the query of a view, and policies
    StoredCode on_write = {};   // triggers and rules
    StoredCode on_values = {};  // defaults and checks, of which only the routines count
  };

  std::map<std::string, Table> tables = {};
  std::map<std::string, StoredCode> routines = {};  // without those of the database itself
};

// Whether it is no view, has no policy, and neither inherits nor is inherited from.
bool is_plain_table(const Schema& schema, const std::string& table);
// Whether the column is computed, or a trigger may set it. REQUIRES: the schema has the table.
bool may_change_unnamed(const Schema& schema, const std::string& table, const std::string& column);

// The rows that refer to those which a statement removes or changes.
enum class Children : std::uint8_t { included, left_out };

// What a statement touches. Whatever the schema lacks may touch anything.
// `effect`: with Functions::listed. `named`: its touch of a table that it names, without the name.
// `write_mode`: that of its writes, if `named` only reads.
Footprint touches_by_schema(const Schema& schema, const SqlEffect& effect, const Touch& named,
                            Mode write_mode, Children children = Children::included);

// Whether it runs a routine, trigger or rule that uses tables. It cannot be interrupted there.
bool runs_stored_code(const Schema& schema, const SqlEffect& effect);

}  // namespace calls
