#include "properties/rows/suggest/sql_text.h"

#include <algorithm>
#include <cctype>

#include "properties/rows/provided_tables.h"
#include "system/text/text.h"

namespace suggest {
namespace {

bool needs_no_quotes(const std::string& name) {
  // The reserved words of the three databases that are likely to be names.
  constexpr std::string_view kReserved =
      " all change check column condition current_user default desc end from group groups index "
      "interval key keys left limit lines lock match offset option order primary range rank read "
      "references release right row rows select set show table to transaction trigger unique usage "
      "use user values when where window ";
  return !name.empty() && (name.front() < '0' || name.front() > '9') &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") == std::string::npos &&
         kReserved.find(" " + name + " ") == std::string_view::npos;
}

std::string value_sql(const std::string& value, rows::Engine engine) {
  return fixed_in(value) ? value : text_sql(value, engine);
}

std::string one_of_sql(const TableFacts& table, const std::string& column,
                       const std::set<Value>& values) {
  if (table.engine == rows::Engine::postgres && values.size() == 1 &&
      (values.contains("t") || values.contains("f"))) {
    return (values.contains("t") ? "" : "NOT ") + column;
  }
  std::vector<std::string> literals;
  for (const Value& value : values) {
    if (value) {
      literals.push_back(value_sql(*value, table.engine));
    }
  }
  const std::string listed = literals.size() == 1
                                 ? fmt::format("{} = {}", column, literals.front())
                                 : fmt::format("{} IN ({})", column, fmt::join(literals, ", "));
  return literals.empty()           ? column + " IS NULL"
         : values.contains(Value()) ? fmt::format("({} OR {} IS NULL)", listed, column)
                                    : listed;
}

bool selects_all(const Selection& selection) {
  const std::set<Value>& states = selection.states;
  return !selection.by || (selection.by->by_null && states.size() == 2) ||
         states == std::set<Value>{"f", "t"};
}

}  // namespace

std::string table_sql(const TableFacts& table) {
  const std::string& quoted = table.end->sql_name;
  if (needs_no_quotes(table.name())) {
    return table.name();
  }
  // MySQL's has the schema in front, also where the name lacks it.
  const bool has_needless_schema =
      table.engine == rows::Engine::mysql && table.name().find('.') == std::string::npos;
  return has_needless_schema ? quoted.substr(quoted.rfind("`.`") + 2) : quoted;
}

std::string column_sql(const TableFacts& table, std::size_t column, const std::string& alias) {
  const std::string& name = table.column_name(column);
  const std::string prefix = alias.empty() ? "" : alias + ".";
  if (needs_no_quotes(name)) {
    return prefix + name;
  }
  return table.engine == rows::Engine::mysql
             ? prefix + '`' + traces::escaped(name, {{'`', "``"}}) + '`'
             : prefix + '"' + traces::escaped(name, {{'"', "\"\""}}) + '"';
}

std::string key_sql(const TableFacts& table, std::vector<std::size_t> more,
                    const std::string& alias) {
  more.insert(more.begin(), table.end->key.begin(), table.end->key.end());
  std::vector<std::string> columns;
  for (const std::size_t column : more) {
    if (const std::string sql = column_sql(table, column, alias);
        std::ranges::count(columns, sql) == 0) {
      columns.push_back(sql);
    }
  }
  return columns.empty() ? "*" : fmt::to_string(fmt::join(columns, ", "));
}

std::string text_sql(const std::string& text, rows::Engine engine) {
  const bool is_plain =
      std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~' && c != '\\'; });
  if (is_plain) {
    return "'" + traces::escaped(text, {{'\'', "''"}}) + "'";
  }
  // A line break would change when the query is indented, or is read from YAML.
  std::string sql;
  for (const unsigned char c : rows::text_literal(text, engine)) {
    sql += std::iscntrl(c) == 0               ? std::string(1, static_cast<char>(c))
           : engine == rows::Engine::postgres ? fmt::format("\\x{:02x}", c)
                                              : fmt::format("' || char({}) || '", c);
  }
  return sql;
}

std::string number_sql(Fixed number) {
  std::string text = fmt::format("{}{}.{:04}", number < 0 ? "-" : "", std::abs(number / kOne),
                                 std::abs(number % kOne));
  text.erase(text.find_last_not_of('0') + 1);
  return text.ends_with('.') ? text.substr(0, text.size() - 1) : text;
}

std::string state_sql(const TableFacts& table, const Selection& selection,
                      const std::string& alias) {
  if (!selection.by || selects_all(selection)) {
    return {};
  }
  const std::string column = column_sql(table, selection.by->column, alias);
  return selection.by->by_null && selection.states.contains("")
             ? column + " IS NOT NULL"
             : one_of_sql(table, column, selection.states);
}

Conditions conditions_of(const TableFacts& table, const Selection& selection,
                         const std::string& alias) {
  Conditions conditions{state_sql(table, selection, alias)};
  std::erase(conditions, "");
  if (selection.required) {
    conditions.push_back(column_sql(table, *selection.required, alias) + " IS NOT NULL");
  }
  for (const std::size_t column : table.undoing_columns) {
    const Life::Version& any = table.lives.front().versions.front();
    conditions.push_back(one_of_sql(table, column_sql(table, column, alias),
                                    {(any.after.empty() ? any.before : any.after)[column]}));
  }
  return conditions;
}

std::string where_sql(const Conditions& conditions) {
  return conditions.empty() ? "" : fmt::format(" WHERE {}", fmt::join(conditions, " AND "));
}

std::string rows_in_words(const TableFacts& table, const Selection& selection) {
  if (selection.required) {
    return fmt::format("{} with {}",
                       rows_in_words(table, {.by = selection.by, .states = selection.states}),
                       table.column_name(*selection.required));
  }
  if (!selection.by || selects_all(selection)) {
    return table.name();
  }
  const std::string& column = table.column_name(selection.by->column);
  const bool is_set = selection.states == std::set<Value>{"t"} || selection.states.contains("");
  if (selection.by->by_null || is_set || selection.states == std::set<Value>{"f"}) {
    return fmt::format("{} {} {}", table.name(), is_set ? "with" : "without", column);
  }
  std::vector<std::string> states;
  for (const Value& state : selection.states) {
    if (!state || state->size() < 2 || fixed_in(state)) {
      return fmt::format("{} with {}", table.name(), state_sql(table, selection));
    }
    states.push_back(*state);
  }
  return fmt::format("{} {}", fmt::join(states, " or "), table.name());
}

}  // namespace suggest
