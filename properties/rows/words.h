// Rows in words, for one line of a report.
#pragma once

#include <functional>
#include <string>
#include <utility>

#include "properties/rows/table.h"

namespace rows {

// Hides the secrets in a text, and makes it one line. It is applied before anything is cut.
using Clean = std::function<std::string(const std::string&)>;

// "NULL", "''" or the value. A long one is cut.
std::string value_words(const Value& value, const Clean& clean);
// The same for two values of one column. What is cut is what they have in common.
std::pair<std::string, std::string> differing_words(const Value& a, const Value& b,
                                                    const Clean& clean);
// "orders 7", or only the table if it has no key.
std::string name_of_row(const Table& table, const Row& row, const Clean& clean);
// "id = 7, status = paid", without times and NULLs if it has many columns.
std::string row_words(const Table& table, const Row& row, const Clean& clean);

}  // namespace rows
