// The pieces of a suggested query, in the SQL of the table's database. A name is quoted only if it
// must be, because people read and edit these queries.
#pragma once

#include <string>
#include <vector>

#include "properties/rows/suggest/facts.h"

namespace suggest {

using Conditions = std::vector<std::string>;

std::string table_sql(const TableFacts& table);
// `alias`: of the table, or empty.
std::string column_sql(const TableFacts& table, std::size_t column, const std::string& alias = {});
// The columns of its key and `more`, separated by commas. Without any, "*".
std::string key_sql(const TableFacts& table, std::vector<std::size_t> more,
                    const std::string& alias = {});
std::string text_sql(const std::string& text, rows::Engine engine);
std::string number_sql(Fixed number);

// That a row is in one of the states. Empty: each row is.
std::string state_sql(const TableFacts& table, const Selection& selection,
                      const std::string& alias = {});
// That, and that it has not been undone.
Conditions conditions_of(const TableFacts& table, const Selection& selection,
                         const std::string& alias = {});
// " WHERE a AND b", or nothing.
std::string where_sql(const Conditions& conditions);

// Such as "orders", or "paid orders".
std::string rows_in_words(const TableFacts& table, const Selection& selection);

}  // namespace suggest
