// Every row that the tables of a run have had since some moment, with every value that each of its
// columns has had. It only grows, so it holds whatever any transaction can see, also an older
// snapshot or a change that is not committed.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "simnet/calls/sql_uses.h"

namespace calls {

class KnownRows {
 public:
  using Values = std::set<std::string>;       // as comparable_value() gives them; NULL is none
  using Row = std::map<std::string, Values>;  // a column that it lacks may have any value
  using Places = std::vector<std::size_t>;    // of rows in their table

  // Call it for each table whose rows have been read completely. Tables of equal name are one.
  void add_table(const std::string& table, const std::vector<std::string>& columns,
                 const std::vector<calls::Row>& rows);
  // From now on the table may have any rows. Empty: each table.
  void forget(const std::string& table);
  bool knows(const std::string& table) const {
    return tables_.contains(table) && !forgotten_.contains(table) && !forgotten_.contains("");
  }

  // REQUIRES, from here on: knows(table).

  // Returns its place.
  std::size_t add_row(const std::string& table, const GivenValues& values);
  void assign(const std::string& table, std::size_t place, const GivenValues& values);
  // For a column whose value was not known when the row was added.
  void learn(const std::string& table, std::size_t place, const std::string& column,
             const Value& cell);

  // The rows that may have all values of one of the `alternatives`.
  Places find(const std::string& table, const std::vector<RowValues>& alternatives) const;
  // Null: one of the rows may have any value there.
  std::optional<Values> values_in(const std::string& table, const Places& places,
                                  const std::string& column) const;
  // As Touch::row, with kRowIdentity.
  RowValues constant_values(const std::string& table, std::size_t place) const;

 private:
  std::map<std::string, std::vector<Row>> tables_;
  std::set<std::string> forgotten_;
};

}  // namespace calls
