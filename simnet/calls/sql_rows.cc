#include "simnet/calls/sql_rows.h"

#include <algorithm>

#include "simnet/calls/bytes.h"

namespace calls {
namespace {

constexpr std::string_view kEndsOfCondition = " ORDER LIMIT FOR RETURNING GROUP LOCK OFFSET ";
// With these, an AND need not join two conditions that both hold.
constexpr std::string_view kOtherLogic = " OR XOR | BETWEEN CASE ";
// Spellings of one value, or of a value that changes.
constexpr std::string_view kAmbiguousValues =
    " t f y n true false yes no on off now today tomorrow yesterday epoch ";

SqlTerms::iterator find_listed(SqlTerms terms, std::string_view list) {
  return std::ranges::find_if(terms, [list](const SqlTerm& it) { return is_listed(it, list); });
}

// column = value, or column IN (value)
void add_equality(SqlTerms terms, std::map<std::string, std::string>& row) {
  std::vector<SqlTerms> sides = split_at(terms, "=");
  if (sides.size() != 2) {
    sides = split_at(terms, "IN");
    sides.back() = enclosed(sides.back()).value_or(SqlTerms());
  }
  const std::optional<std::string> column = single_column(sides.front());
  const std::optional<std::string> value = single_value(sides.back());
  if (sides.size() == 2 && column && value) {
    row.emplace(*column, *value);
  }
}

std::map<std::string, std::string> equalities_in(SqlTerms condition) {
  constexpr std::size_t kMostParts = 256;  // so that deep nesting does not take quadratic time
  std::map<std::string, std::string> row;
  std::vector<SqlTerms> left{condition};
  for (std::size_t done = 0; !left.empty() && done < kMostParts; ++done) {
    const std::vector<SqlTerms> parts = split_at(left.back(), "AND");
    left.pop_back();
    if (parts.size() > 1) {
      left.insert(left.end(), parts.begin(), parts.end());
    } else if (const std::optional<SqlTerms> inner = enclosed(parts.front())) {
      left.push_back(*inner);
    } else {
      add_equality(parts.front(), row);
    }
  }
  return row;
}

}  // namespace

bool is_listed(const SqlTerm& term, std::string_view list) {
  return term.is(term.text) && list.find(' ' + term.text + ' ') != std::string_view::npos;
}

std::vector<SqlTerms> split_at(SqlTerms terms, std::string_view separator) {
  std::vector<SqlTerms> parts;
  int depth = 0;
  std::size_t begin = 0;
  for (std::size_t i = 0; i < terms.size(); ++i) {
    depth += static_cast<int>(terms[i].is("(")) - static_cast<int>(terms[i].is(")"));
    if (depth == 0 && terms[i].is(separator)) {
      parts.push_back(terms.subspan(begin, i - begin));
      begin = i + 1;
    }
  }
  parts.push_back(terms.subspan(begin));
  return parts;
}

std::optional<SqlTerms> enclosed(SqlTerms terms) {
  int depth = 0;
  for (std::size_t i = 0; i < terms.size(); ++i) {
    depth += static_cast<int>(terms[i].is("(")) - static_cast<int>(terms[i].is(")"));
    if (depth <= 0) {
      const bool is_whole = i > 0 && i + 1 == terms.size();
      return is_whole ? std::optional(terms.subspan(1, i - 1)) : std::nullopt;
    }
  }
  return std::nullopt;
}

std::optional<std::string> single_value(SqlTerms terms) {
  const bool is_cast = terms.size() == 4 && terms[1].is(":") && terms[2].is(":");
  return terms.size() == 1 || is_cast ? comparable_value(terms.front()) : std::nullopt;
}

std::optional<std::string> single_column(SqlTerms terms) {
  const bool is_qualified = terms.size() == 3 && terms[1].is(".");
  return (terms.size() == 1 || is_qualified) && terms.back().is_name()
             ? std::optional(lower_case(terms.back().text))
             : std::nullopt;
}

bool locks_rows(SqlTerms terms) {
  const auto is_clause = [](const SqlTerm& first, const SqlTerm& second) {
    return (first.is("FOR") && is_listed(second, " UPDATE SHARE NO KEY ")) ||
           (first.is("LOCK") && second.is("IN"));
  };
  return std::ranges::adjacent_find(terms, is_clause) != terms.end();
}

std::optional<std::string> comparable_value(const SqlTerm& value) {
  const std::string text = lower_case(value.text);
  constexpr std::string_view kPlain = "0123456789abcdefghijklmnopqrstuvwxyz_-.@";
  if (value.kind != Token::Kind::literal || text.empty() || text.size() >= kValueLimit_bytes ||
      text.find_first_not_of(kPlain) != std::string::npos) {
    return std::nullopt;
  }
  if (text.find_first_not_of("0123456789") == std::string::npos) {
    return text.substr(std::min(text.find_first_not_of('0'), text.size() - 1));
  }
  // Fractions, dates and hexadecimal numbers have many spellings. A UUID has two.
  if (text.find_first_not_of("0123456789e-.") == std::string::npos || text.starts_with("0x") ||
      kAmbiguousValues.find(' ' + text + ' ') != std::string_view::npos) {
    return std::nullopt;
  }
  std::string letters = text;
  std::erase(letters, '-');
  return letters;
}

std::map<std::string, std::string> row_in_condition(SqlTerms statement) {
  const std::vector<SqlTerms> around = split_at(statement, "WHERE");
  if (around.size() != 2) {
    return {};
  }
  const SqlTerms condition(around[1].begin(), find_listed(around[1], kEndsOfCondition));
  if (find_listed(condition, kOtherLogic) != condition.end()) {
    return {};
  }
  std::map<std::string, std::string> row = equalities_in(condition);
  for (const SqlTerm& term : SqlTerms(find_listed(around[0], " SET "), around[0].end())) {
    if (term.is_name()) {
      row.erase(lower_case(term.text));
    }
  }
  return row;
}

std::set<std::string> assigned_columns(SqlTerms statement) {
  const std::vector<SqlTerms> around = split_at(split_at(statement, "RETURNING").front(), "VALUES");
  const bool is_insert = statement.front().is("INSERT");
  const SqlTerms head = is_insert ? around.front() : split_at(statement, "WHERE").front();
  std::set<std::string> names;
  const SqlTerms list(find_listed(head, is_insert ? " ( SET " : " SET "), head.end());
  for (const SqlTerm& term : list) {
    if (term.is_name()) {
      names.insert(lower_case(term.text));
    }
  }
  const std::vector<SqlTerms> columns = split_at(enclosed(list).value_or(SqlTerms()), ",");
  const std::vector<SqlTerms> values = split_at(enclosed(around.back()).value_or(SqlTerms()), ",");
  for (std::size_t i = 0; is_insert && columns.size() == values.size() && i < values.size(); ++i) {
    if (values[i].size() == 1 && values[i].front().is("DEFAULT")) {
      names.erase(single_column(columns[i]).value_or(""));
    }
  }
  return names;
}

std::optional<InsertedRow> inserted_row(SqlTerms statement) {
  const std::vector<SqlTerms> around = split_at(split_at(statement, "RETURNING").front(), "VALUES");
  const std::optional<SqlTerms> values = around.size() == 2 ? enclosed(around[1]) : std::nullopt;
  if (!values || around[0].size() < 2 || !around[0][0].is("INSERT") || !around[0][1].is("INTO")) {
    return std::nullopt;
  }
  InsertedRow row;
  for (const SqlTerms value : split_at(*values, ",")) {
    row.values.push_back(single_value(value));
  }
  const SqlTerms list(find_listed(around[0], " ( "), around[0].end());
  if (list.empty()) {
    return row;
  }
  for (const SqlTerms column : split_at(enclosed(list).value_or(SqlTerms()), ",")) {
    row.columns.push_back(single_column(column).value_or(""));
  }
  return row.columns.size() == row.values.size() ? std::optional(row) : std::nullopt;
}

}  // namespace calls
