#include "simnet/calls/sql_uses.h"

#include <algorithm>
#include <utility>

#include "simnet/calls/bytes.h"

namespace calls {
namespace {

constexpr int kDeepestNesting = 48;  // so that the recursion is bounded
constexpr std::size_t kMostUses = 64;
constexpr std::string_view kAfterCondition =
    " FETCH FOR GROUP HAVING LIMIT LOCK OFFSET ORDER RETURNING WINDOW ";
constexpr std::string_view kKindsOfJoin = " CROSS INNER LEFT OUTER ";

// The terms before and after the first word of the list that stands outside of parentheses.
std::pair<SqlTerms, SqlTerms> cut_at(SqlTerms terms, std::string_view list) {
  int depth = 0;
  for (std::size_t i = 0; i < terms.size(); ++i) {
    depth += static_cast<int>(terms[i].is("(")) - static_cast<int>(terms[i].is(")"));
    const bool is_part_of_other =
        i > 0 && (terms[i - 1].is(".") || (terms[i].is("FROM") && terms[i - 1].is("DISTINCT")));
    if (depth == 0 && is_listed(terms[i], list) && !is_part_of_other) {
      return {terms.first(i), terms.subspan(i + 1)};
    }
  }
  return {terms, {}};
}

bool has_outside_parentheses(SqlTerms terms, std::string_view list) {
  return cut_at(terms, list).first.size() < terms.size();
}

SqlTerms without_first(SqlTerms terms, std::string_view list) {
  return !terms.empty() && is_listed(terms.front(), list) ? terms.subspan(1) : terms;
}

// What the parenthesis at the beginning encloses, and what follows it.
std::pair<SqlTerms, SqlTerms> first_group(SqlTerms terms) {
  const auto [opened, rest] = cut_at(terms, " ) ");
  return {opened.subspan(1), rest};
}

bool is_query(SqlTerms terms) { return !terms.empty() && terms.front().is("SELECT"); }

std::optional<std::string> given_value(SqlTerms terms) {
  return terms.size() == 1 && terms.front().is("NULL") ? std::string(kNoValue)
                                                       : single_value(terms);
}

// The elements of a literal such as '{1,2}'. Null: one of them is not comparable.
std::optional<std::vector<std::string>> array_elements(SqlTerms terms) {
  const bool is_literal = !terms.empty() && terms.front().kind == Token::Kind::literal;
  const std::string text = is_literal ? terms.front().text : "";
  if (!text.starts_with('{') || !text.ends_with('}') || text.size() >= kValueLimit_bytes ||
      (terms.size() > 1 && !terms[1].is(":")) || has_outside_parentheses(terms, " | ")) {
    return std::nullopt;
  }
  std::vector<std::string> values;
  for (std::size_t begin = 1; begin + 1 < text.size();) {
    const std::size_t end = std::min(text.find(',', begin), text.size() - 1);
    std::string element = text.substr(begin, end - begin);
    if (element.size() > 1 && element.front() == '"' && element.back() == '"') {
      element = element.substr(1, element.size() - 2);
    }
    const std::optional<std::string> value = comparable_value({Token::Kind::literal, element});
    if (!value) {
      return std::nullopt;
    }
    values.push_back(*value);
    begin = end + 1;
  }
  return values;
}

class UsesReader {
 public:
  explicit UsesReader(const Schema& schema) : schema_(schema) {}

  std::optional<SqlUses> read(SqlTerms statement) {
    if (statement.front().is("INSERT")) {
      read_insert(statement.subspan(1));
    } else if (statement.front().is("UPDATE")) {
      read_update(statement.subspan(1));
    } else if (statement.front().is("DELETE")) {
      read_delete(statement.subspan(1));
    } else {
      read_query(statement, nullptr);
    }
    const auto count_of = [&](std::string_view word) {
      return std::ranges::count_if(statement, [&](const SqlTerm& it) { return it.is(word); });
    };
    require(count_of("SELECT") == queries_ && count_of("TABLE") == 0 &&
            result_.uses.size() <= kMostUses);
    result_.locks = locks_rows(statement);
    return is_understood_ ? std::optional(std::move(result_)) : std::nullopt;
  }

 private:
  // The columns of a result that are columns of a table, by their names.
  using Outputs = std::vector<std::pair<std::string, std::optional<UsedColumn>>>;
  // An entry of FROM.
  struct Source {
    std::string alias;
    std::optional<std::size_t> use = {};  // null: it is a subquery
    Outputs outputs = {};                 // of that
  };
  struct Scope {
    const Scope* outer = nullptr;
    std::vector<Source> sources = {};
  };
  class Nesting {
   public:
    explicit Nesting(UsesReader& reader) : reader_(reader) {
      reader_.require(++reader_.depth_ <= kDeepestNesting);
    }
    Nesting(const Nesting&) = delete;
    Nesting& operator=(const Nesting&) = delete;
    ~Nesting() { --reader_.depth_; }

   private:
    UsesReader& reader_;
  };

  // Returns whether all is understood so far.
  bool require(bool condition) {
    is_understood_ = is_understood_ && condition;
    return is_understood_;
  }

  const std::vector<Schema::Column>& columns_of(std::size_t use) const {
    return schema_.tables.at(result_.uses.at(use).table).columns;
  }

  bool has_column(std::size_t use, const std::string& name) const {
    return std::ranges::count(columns_of(use), name, &Schema::Column::name) > 0;
  }

  std::optional<UsedColumn> column_of(const Source& source, const std::string& name) const {
    if (source.use) {
      return has_column(*source.use, name) ? std::optional(UsedColumn{*source.use, name})
                                           : std::nullopt;
    }
    const auto output = std::ranges::find(source.outputs, name, &Outputs::value_type::first);
    return output == source.outputs.end() ? std::nullopt : output->second;
  }

  std::optional<UsedColumn> column_in(SqlTerms terms, const Scope& innermost) const {
    const std::optional<std::string> name = single_column(terms);
    const std::string alias = name && terms.size() > 1 ? lower_case(terms.front().text) : "";
    for (const Scope* scope = &innermost; name && scope != nullptr; scope = scope->outer) {
      for (const Source& source : scope->sources) {
        if (alias.empty() ? column_of(source, *name).has_value() : source.alias == alias) {
          return column_of(source, *name);
        }
      }
      const auto is_subquery = [](const Source& it) { return !it.use; };
      if (alias.empty() && std::ranges::any_of(scope->sources, is_subquery)) {
        break;  // it may have a column of that name
      }
    }
    return std::nullopt;
  }

  void read_subqueries(SqlTerms terms, const Scope& scope) {
    while (terms.size() > 1 && is_understood_) {
      if (terms.front().is("(") && is_query(terms.subspan(1))) {
        const auto [query, rest] = first_group(terms);
        read_query(query, &scope);
        terms = rest;
      } else {
        terms = terms.subspan(1);
      }
    }
  }

  static RowCondition has_one_of(const UsedColumn& column, const std::vector<std::string>& values) {
    RowCondition any{.kind = RowCondition::Kind::any_of};
    for (const std::string& value : values) {
      any.parts.push_back(
          {.kind = RowCondition::Kind::has_value, .column = column, .value = value});
    }
    return any;
  }

  static RowCondition equals(const UsedColumn& column, const std::optional<UsedColumn>& other) {
    return other ? RowCondition{.kind = RowCondition::Kind::equals_column,
                                .column = column,
                                .other = *other}
                 : RowCondition();
  }

  RowCondition read_equality(SqlTerms left, SqlTerms right, const Scope& scope) const {
    if (!column_in(left, scope)) {
      std::swap(left, right);
    }
    const std::optional<UsedColumn> column = column_in(left, scope);
    if (!column) {  // query builders write an empty list so
      const bool is_false = (single_value(left) == "1" && single_value(right) == "0") ||
                            (single_value(left) == "0" && single_value(right) == "1");
      return is_false ? RowCondition{.kind = RowCondition::Kind::any_of} : RowCondition();
    }
    if (const std::optional<std::string> value = single_value(right)) {
      return has_one_of(*column, {*value});
    }
    if (!right.empty() && right.front().is("ANY")) {
      const auto values = array_elements(enclosed(right.subspan(1)).value_or(SqlTerms()));
      return values ? has_one_of(*column, *values) : RowCondition();
    }
    return equals(*column, column_in(right, scope));
  }

  static RowCondition read_list(const UsedColumn& column, SqlTerms list) {
    std::vector<std::string> values;
    for (const SqlTerms element : split_at(list, ",")) {
      const std::optional<std::string> value = single_value(element);
      if (!value) {
        return {};
      }
      values.push_back(*value);
    }
    return has_one_of(column, values);
  }

  RowCondition read_comparison(SqlTerms terms, const Scope& scope) {
    const auto [left, right] = cut_at(terms, " IN ");
    const std::optional<UsedColumn> column = column_in(left, scope);
    const std::optional<SqlTerms> list = enclosed(right);
    if (column && list && is_query(*list)) {
      const Outputs outputs = read_query(*list, &scope);
      return equals(*column, outputs.size() == 1 ? outputs.front().second : std::nullopt);
    }
    read_subqueries(terms, scope);
    if (column && list) {
      return read_list(*column, *list);
    }
    const std::vector<SqlTerms> sides = split_at(terms, "=");
    return sides.size() == 2 ? read_equality(sides.front(), sides.back(), scope) : RowCondition();
  }

  RowCondition read_condition(SqlTerms terms, const Scope& scope) {
    const Nesting nesting(*this);
    // With these, an AND need not join two conditions that both hold.
    if (!is_understood_ || has_outside_parentheses(terms, " CASE XOR | [ ")) {
      read_subqueries(terms, scope);
      return {};
    }
    for (const auto& [word, kind] : {std::pair("OR", RowCondition::Kind::any_of),
                                     std::pair("AND", RowCondition::Kind::all_of)}) {
      const std::vector<SqlTerms> parts = split_at(terms, word);
      if (parts.size() == 1) {
        continue;
      }
      RowCondition joined{.kind = kind};
      for (std::size_t i = 0; i < parts.size(); ++i) {
        RowCondition part = read_condition(parts[i], scope);
        const bool is_upper_bound = kind == RowCondition::Kind::all_of && i > 0 &&
                                    has_outside_parentheses(parts[i - 1], " BETWEEN ");
        joined.parts.push_back(is_upper_bound ? RowCondition() : std::move(part));
      }
      return joined;
    }
    const std::optional<SqlTerms> inner = enclosed(terms);
    return inner && !is_query(*inner) ? read_condition(*inner, scope)
                                      : read_comparison(terms, scope);
  }

  // A subquery in FROM is not restricted from outside, because it may have a LIMIT or an aggregate.
  void restrict(std::span<const Source> sources, const RowCondition& condition) {
    for (const Source& source : sources) {
      if (source.use) {
        result_.uses.at(*source.use).condition.parts.push_back(condition);
      }
    }
  }

  // Returns what follows the name.
  SqlTerms read_table(SqlTerms terms, Scope& scope) {
    terms = terms.size() > 2 && terms[1].is(".") ? terms.subspan(2) : terms;
    const std::string name = terms.empty() ? "" : lower_case(terms.front().text);
    if (!require(!terms.empty() && terms.front().is_name() && schema_.tables.contains(name))) {
      return {};
    }
    scope.sources.push_back({.alias = name, .use = result_.uses.size()});
    result_.uses.push_back({.table = name});
    return terms.subspan(1);
  }

  void read_source(SqlTerms terms, Scope& scope) {
    const bool is_lateral = !terms.empty() && terms.front().is("LATERAL");
    terms = without_first(terms, " LATERAL ONLY ");
    if (!terms.empty() && terms.front().is("(")) {
      const auto [query, rest] = first_group(terms);
      if (has_outside_parentheses(query, " JOIN ") && !has_outside_parentheses(query, " SELECT ")) {
        require(rest.empty());  // an alias would hide those of its tables
        read_from(query, scope);
        return;
      }
      Outputs outputs = read_query(query, is_lateral ? &scope : scope.outer);
      scope.sources.push_back({.alias = "", .outputs = std::move(outputs)});
      terms = rest;
    } else {
      terms = read_table(terms, scope);
    }
    terms = without_first(terms, " AS ");
    if (!terms.empty() && require(terms.size() == 1 && terms.front().is_name())) {
      scope.sources.back().alias = lower_case(terms.front().text);
    }
  }

  // The condition of a left join does not remove any row of the tables before it.
  void read_from(SqlTerms terms, Scope& scope) {
    const Nesting nesting(*this);
    if (!require(!has_outside_parentheses(terms, " FULL NATURAL RIGHT STRAIGHT_JOIN USING "))) {
      return;
    }
    const std::size_t first = scope.sources.size();
    for (const SqlTerms entry : split_at(terms, ",")) {
      bool is_left = false;
      for (SqlTerms part : split_at(entry, "JOIN")) {
        bool is_next_left = false;
        for (; !part.empty() && is_listed(part.back(), kKindsOfJoin);
             part = part.first(part.size() - 1)) {
          is_next_left = is_next_left || part.back().is("LEFT");
        }
        const auto [source, on] = cut_at(part, " ON ");
        const std::size_t joined = scope.sources.size();
        read_source(source, scope);
        if (!require(!has_outside_parentheses(on, " ON "))) {
          return;
        }
        const std::span<const Source> all = scope.sources;
        restrict(all.subspan(is_left ? joined : first), read_condition(on, scope));
        is_left = is_next_left;
      }
    }
  }

  // `rest`: the clauses after the condition. With one of these words it is a part of the others,
  // which have been cut at a column that is named like a clause.
  void read_where(SqlTerms condition, SqlTerms rest, const Scope& scope) {
    require(!has_outside_parentheses(cut_at(rest, " HAVING ").first, " JOIN OR WHERE XOR | "));
    restrict(scope.sources, read_condition(condition, scope));
    read_subqueries(rest, scope);
  }

  Outputs read_query(SqlTerms terms, const Scope* outer) {
    const Nesting nesting(*this);
    if (!is_understood_) {
      return {};
    }
    if (const std::optional<SqlTerms> inner = enclosed(terms)) {
      return read_query(*inner, outer);
    }
    if (const auto [first, rest] = cut_at(terms, " EXCEPT INTERSECT UNION "); !rest.empty()) {
      read_query(first, outer);
      read_query(without_first(rest, " ALL DISTINCT "), outer);
      return {};
    }
    if (!require(is_query(terms))) {
      return {};
    }
    ++queries_;
    const auto [list, after_list] = cut_at(terms.subspan(1), " FROM ");
    const auto [body, rest] = cut_at(after_list, kAfterCondition);
    const auto [from, condition] = cut_at(body, " WHERE ");
    Scope scope{.outer = outer};
    if (!from.empty()) {
      read_from(from, scope);
    }
    read_where(condition, rest, scope);
    read_subqueries(list, scope);
    Outputs outputs;
    for (const SqlTerms item : split_at(without_first(list, " DISTINCT "), ",")) {
      const auto [value, name] = cut_at(item, " AS ");
      outputs.emplace_back(single_column(name.empty() ? value : name).value_or(""),
                           column_in(value, scope));
    }
    return outputs;
  }

  void read_assignments(SqlTerms terms, const Scope& scope) {
    read_subqueries(terms, scope);
    for (const SqlTerms assignment : split_at(terms, ",")) {
      const auto [left, value] = cut_at(assignment, " = ");
      const std::string name = single_column(left).value_or("");
      if (require(is_understood_ && has_column(0, name))) {
        result_.assigned[name] =
            result_.assigned.contains(name) ? std::nullopt : given_value(value);
      }
    }
  }

  void read_update(SqlTerms terms) {
    const auto [target, after_target] = cut_at(terms, " SET ");
    const auto [body, rest] = cut_at(after_target, kAfterCondition);
    const auto [head, condition] = cut_at(body, " WHERE ");
    const auto [assignments, from] = cut_at(head, " FROM ");
    Scope scope;
    read_source(target, scope);
    require(!scope.sources.empty() && scope.sources.front().use == 0);
    require(!has_outside_parentheses(rest, " = "));  // an assignment to a column such as `offset`
    if (!from.empty()) {
      read_from(from, scope);
    }
    read_assignments(assignments, scope);
    read_where(condition, rest, scope);
  }

  void read_delete(SqlTerms terms) {
    const auto [before, after_from] = cut_at(terms, " FROM ");
    const auto [body, rest] = cut_at(after_from, kAfterCondition);
    const auto [head, condition] = cut_at(body, " WHERE ");
    const auto [target, others] = cut_at(head, " USING ");
    Scope scope;
    read_source(target, scope);
    require(before.empty() && !scope.sources.empty() && scope.sources.front().use == 0);
    if (!others.empty()) {
      read_from(others, scope);
    }
    read_where(condition, rest, scope);
  }

  std::vector<std::string> read_column_list(SqlTerms terms) const {
    std::vector<std::string> names;
    if (terms.size() == 1 && terms.front().is("*")) {
      std::ranges::transform(columns_of(0), std::back_inserter(names), &Schema::Column::name);
    } else if (std::ranges::none_of(terms, [](const SqlTerm& it) { return it.is("*"); })) {
      for (const SqlTerms item : split_at(terms, ",")) {
        names.push_back(single_column(cut_at(item, " AS ").first).value_or(""));
      }
    }
    return names;
  }

  void read_values(SqlTerms terms, const std::vector<std::string>& columns, const Scope& scope) {
    read_subqueries(terms, scope);
    for (const SqlTerms row : split_at(terms, ",")) {
      const std::vector<SqlTerms> values = split_at(enclosed(row).value_or(SqlTerms()), ",");
      if (!require(enclosed(row) && values.size() == columns.size())) {
        return;
      }
      GivenValues& given = result_.inserted.emplace_back();
      for (std::size_t i = 0; i < values.size(); ++i) {
        if (values[i].size() != 1 || !values[i].front().is("DEFAULT")) {
          given[columns[i]] = given_value(values[i]);
        }
      }
    }
  }

  // Returns the terms before ON CONFLICT or ON DUPLICATE KEY.
  SqlTerms read_upsert(SqlTerms terms, const Scope& scope) {
    const auto clause = std::ranges::adjacent_find(terms, [](const SqlTerm& a, const SqlTerm& b) {
      return a.is("ON") && is_listed(b, " CONFLICT DUPLICATE ");
    });
    const SqlTerms update = cut_at(SqlTerms(clause, terms.end()), " UPDATE ").second;
    result_.is_upsert = result_.is_upsert || clause != terms.end();
    if (!update.empty()) {
      const auto [assignments, condition] = cut_at(without_first(update, " SET "), " WHERE ");
      read_assignments(assignments, scope);
      read_subqueries(condition, scope);
    }
    return {terms.begin(), clause};
  }

  void read_insert(SqlTerms terms) {
    result_.is_upsert = !terms.empty() && terms.front().is("IGNORE");
    Scope target;
    const auto [body, returning] =
        cut_at(read_table(without_first(without_first(terms, " IGNORE "), " INTO "), target),
               " RETURNING ");
    if (!require(!body.empty())) {
      return;
    }
    // The target is no source of rows, so a subquery must not be restricted by it.
    const Scope scope;
    SqlTerms rows = read_upsert(body, scope);
    const SqlTerm all{Token::Kind::symbol, "*"};
    SqlTerms list(&all, 1);
    if (!rows.empty() && rows.front().is("(") && !is_query(rows.subspan(1))) {
      std::tie(list, rows) = first_group(rows);
    }
    if (!rows.empty() && is_listed(rows.front(), " VALUE VALUES ")) {
      read_values(rows.subspan(1), read_column_list(list), scope);
    } else {
      result_.inserts_unknown_rows = true;
      read_query(rows, nullptr);
    }
    result_.returned = returning.empty() ? std::vector<std::string>() : read_column_list(returning);
  }

  const Schema& schema_;
  SqlUses result_;
  bool is_understood_ = true;
  int depth_ = 0;
  std::ptrdiff_t queries_ = 0;  // how many SELECTs have been read
};

}  // namespace

std::optional<SqlUses> uses_in(SqlTerms statement, const Schema& schema) {
  return statement.empty() ? std::nullopt : UsesReader(schema).read(statement);
}

}  // namespace calls
