// Which rows a statement on a single table can concern, as far as its equalities tell.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "simnet/calls/sql_tokens.h"

namespace calls {

// A token, with the parameter in place of a placeholder.
struct SqlTerm {
  Token::Kind kind = Token::Kind::symbol;
  std::string text;  // a word in capitals, a symbol, a name without its quotes, or a value

  bool is(std::string_view word_or_symbol) const {
    return (kind == Token::Kind::word || kind == Token::Kind::symbol) && text == word_or_symbol;
  }
  bool is_name() const { return kind == Token::Kind::word || kind == Token::Kind::quoted_name; }
};
using SqlTerms = std::span<const SqlTerm>;

// Whether it is a word or symbol of the list, which has a space before and after each.
bool is_listed(const SqlTerm& term, std::string_view list);

// Cuts at each `separator` outside of parentheses.
std::vector<SqlTerms> split_at(SqlTerms terms, std::string_view separator);
// What stands between them, if one pair of parentheses encloses all the terms.
std::optional<SqlTerms> enclosed(SqlTerms terms);
// The comparable_value() of a value, perhaps with a cast such as ::uuid.
std::optional<std::string> single_value(SqlTerms terms);
// The column of [table.]column, in lower case.
std::optional<std::string> single_column(SqlTerms terms);
// With FOR UPDATE or the like.
bool locks_rows(SqlTerms terms);

// The value in a form that is equal for values which a database may take as equal, such as "Ann"
// and "ann". Null: it is no whole number and no plain name, so nothing is known.
std::optional<std::string> comparable_value(const SqlTerm& value);

// The columns that WHERE compares with one value and that SET leaves alone, with that value.
std::map<std::string, std::string> row_in_condition(SqlTerms statement);

// The columns that an UPDATE sets, among other names. For an INSERT, those that it names, unless
// their value is DEFAULT.
std::set<std::string> assigned_columns(SqlTerms statement);

struct InsertedRow {
  std::vector<std::string> columns;  // empty: the statement names none
  std::vector<std::optional<std::string>> values;
};
// Of INSERT INTO table [(columns)] VALUES (values) [RETURNING ...]. Null: it has another form.
std::optional<InsertedRow> inserted_row(SqlTerms statement);

}  // namespace calls
