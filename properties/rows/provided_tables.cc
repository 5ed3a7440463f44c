#include "properties/rows/provided_tables.h"

#include <algorithm>

#include "simnet/calls/bytes.h"
#include "simnet/calls/sql_tokens.h"
#include "system/probe/invariant.h"
#include "system/text/json_text.h"
#include "system/text/text.h"

namespace rows {
namespace {

struct QueryWords {
  std::set<std::string> names;  // in lower case
  bool selects_all_columns = false;
  std::size_t end_of_with = 0;  // if it begins with WITH or WITH RECURSIVE
};

QueryWords words_of_query(const std::string& sql, Engine engine) {
  QueryWords found;
  calls::Tokens tokens(sql,
                       engine == Engine::mysql ? calls::Dialect::mysql : calls::Dialect::postgres);
  std::string before;
  for (std::size_t count = 0; const std::optional<calls::Token> token = tokens.next(); ++count) {
    const std::string word =
        token->kind == calls::Token::Kind::literal ? "" : calls::lower_case(token->content);
    if ((count == 0 && word == "with") ||
        (count == 1 && found.end_of_with > 0 && word == "recursive")) {
      found.end_of_with =
          static_cast<std::size_t>(token->text.data() - sql.data()) + token->text.size();
    }
    found.selects_all_columns = found.selects_all_columns || (word == "*" && before != "(");
    found.names.insert(before = word);
  }
  return found;
}

std::string literal_of(const Value& value, ProvidedTable::Type type, Engine engine) {
  if (type == ProvidedTable::Type::number) {  // PostgreSQL takes a column of NULLs for text
    return value.value_or(engine == Engine::postgres ? "NULL::bigint" : "NULL");
  }
  if (!value) {
    return "NULL";
  }
  const bool is_jsonb = type == ProvidedTable::Type::json && engine == Engine::postgres;
  return text_literal(*value, engine) + (is_jsonb ? "::jsonb" : "");
}

// The first row is never returned. It gives the columns their types.
std::string definition_of(const std::string& name, const ProvidedTable& table, Engine engine) {
  const auto values_of = [&](const Row& row) {
    probe::invariant(row.size() == table.columns.size(), "a row has a value for each column");
    std::vector<std::string> literals;
    literals.reserve(row.size());
    for (std::size_t i = 0; i < row.size(); ++i) {
      literals.push_back(literal_of(row[i], table.columns[i].type, engine));
    }
    return fmt::to_string(fmt::join(literals, ", "));
  };
  std::vector<std::string> names;
  Row typical;
  for (const ProvidedTable::Column& column : table.columns) {
    names.push_back(column.name);
    typical.emplace_back(column.type == ProvidedTable::Type::text ? "" : "0");
  }
  std::string rows;
  for (const Row& row : table.rows) {
    // SQLite allows only 500 terms in a UNION, and MySQL's VALUES differs from MariaDB's.
    rows += engine == Engine::mysql ? " UNION ALL SELECT " + values_of(row)
            : rows.empty()          ? " UNION ALL VALUES (" + values_of(row) + ")"
                                    : ", (" + values_of(row) + ")";
  }
  return fmt::format("{} ({}) AS (SELECT {} {}WHERE 1 = 0{})", name, fmt::join(names, ", "),
                     values_of(typical), engine == Engine::mysql ? "FROM DUAL " : "", rows);
}

// Bodies may be long, and few queries read them all.
void clear_unread_columns(const QueryWords& words, ProvidedTable& table) {
  for (std::size_t i = 0; i < table.columns.size() && !words.selects_all_columns; ++i) {
    if ((table.columns[i].name == "body" || table.columns[i].name == "response") &&
        !words.names.contains(table.columns[i].name)) {
      for (Row& row : table.rows) {
        row[i] = "";
      }
    }
  }
}

}  // namespace

std::set<std::string> provided_tables_in(const std::string& sql, Engine engine) {
  std::set<std::string> names = words_of_query(sql, engine).names;
  std::erase_if(names, [](const std::string& it) {
    return it != kChargesTable && it != kRefundsTable && it != kRequestsTable;
  });
  return names;
}

std::string with_provided_tables(const std::string& sql, Engine engine,
                                 const std::function<ProvidedTable(const std::string&)>& table_of) {
  const QueryWords words = words_of_query(sql, engine);
  std::vector<std::string> definitions;
  for (const std::string& name : provided_tables_in(sql, engine)) {
    ProvidedTable table = table_of(name);
    clear_unread_columns(words, table);
    definitions.push_back(definition_of(name, table, engine));
  }
  if (definitions.empty()) {
    return sql;
  }
  const std::size_t end = words.end_of_with;
  return fmt::format("{} {}{} {}", end > 0 ? sql.substr(0, end) : "WITH",
                     fmt::join(definitions, ", "), end > 0 ? "," : "", sql.substr(end));
}

// MySQL compares ASCII with text of any collation, and its backslashes depend on the SQL mode.
std::string text_literal(const std::string& text, Engine engine) {
  const std::string valid = traces::escaped(traces::legible(text), {{'\0', "?"}});
  if (engine == Engine::postgres) {
    return "E'" + traces::escaped(valid, {{'\'', "''"}, {'\\', "\\\\"}}) + "'::text";
  }
  if (engine == Engine::sqlite) {
    return "'" + traces::escaped(valid, {{'\'', "''"}}) + "'";
  }
  std::string hex;
  for (const unsigned char byte : valid) {
    hex += fmt::format("{:02x}", byte);
  }
  const bool is_ascii = std::ranges::all_of(valid, [](unsigned char c) { return c <= '~'; });
  return fmt::format("CONVERT(X'{}' USING {})", hex, is_ascii ? "ascii" : "utf8mb4");
}

}  // namespace rows
