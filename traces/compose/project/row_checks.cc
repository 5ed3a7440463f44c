#include "traces/compose/project/row_checks.h"

#include <algorithm>

#include "simnet/calls/bytes.h"
#include "simnet/calls/sql_tokens.h"
#include "system/text/text.h"

namespace compose {
namespace {

bool begins_as_query(const std::string& sql) {
  const std::optional<calls::Token> first = calls::Tokens(sql, calls::Dialect::postgres).next();
  const std::string word = first ? calls::upper_case(first->text) : "";
  return word == "SELECT" || word == "WITH" || word == "(";
}

// Without the semicolon at its end.
std::string one_query_in(const Value& given) {
  std::string sql = given.text();
  if (!begins_as_query(sql) || sql.find('\0') != std::string::npos) {
    given.expected("a query that begins with SELECT or WITH");
  }
  calls::Tokens tokens(sql, calls::Dialect::postgres);
  while (const std::optional<calls::Token> token = tokens.next()) {
    if (token->text == ";") {
      const auto end = static_cast<std::size_t>(token->text.data() - sql.data());
      if (tokens.next()) {
        given.fail("expected one query, got more after a semicolon");
      }
      return sql.substr(0, end);
    }
  }
  return sql;
}

RowQuery read_check(const Value& given) {
  RowQuery check{.name = given.key,
                 .place = given.node.place,
                 .file = given.node.file(),
                 .line = given.node.line};
  if (!given.is_map()) {
    check.sql = one_query_in(given);
    return check;
  }
  given.allow({"query", "always", "database", "suggested"});
  if (!given["query"]) {
    given.fail("expected a query, which returns no rows if all is well");
  }
  check.sql = one_query_in(given["query"]);
  check.is_always = given["always"].is_true();
  check.is_suggested = given["suggested"].is_true();
  check.database = given["database"].text_or("");
  return check;
}

RowQuery read_compared(const Value& item, const std::string& database) {
  const std::string text = item.text();
  const bool is_query = text.find_first_of(" \t\n") != std::string::npos;
  if (text.empty()) {
    item.expected("the name of a table, or a query");
  }
  if (is_query && !begins_as_query(text)) {
    item.expected(
        "the name of one table, or a query that begins with SELECT or WITH. Write several tables "
        "as [a, b], and put quotes around a query with commas");
  }
  return {.name = text,
          .place = item.node.place,
          .sql = is_query ? one_query_in(item) : "",
          .database = database};
}

}  // namespace

void read_row_checks(const Value& keys, Project& project) {
  if (keys["checks"] && !keys["checks"].is_map()) {
    keys["checks"].expected("a map from the name of each check to its query");
  }
  for (const Value& check : keys["checks"].members()) {
    project.checks.push_back(read_check(check));
  }
  const Value tables = keys["tables"];
  for (const Value& list : tables.is_map() ? tables.members() : std::vector{tables}) {
    for (const Value& item : list.items()) {
      project.tables.push_back(read_compared(item, tables.is_map() ? list.key : ""));
    }
  }
  if (std::max(project.checks.size(), project.tables.size()) > kMostRowChecks) {
    keys.fail(fmt::format("expected at most {0} checks and {0} tables", kMostRowChecks));
  }
  if (keys["rest"]) {
    project.rest = keys["rest"].duration();
  }
}

void complete_row_checks(const std::vector<Secret>& secrets, Project& project) {
  constexpr std::size_t kMostPasswords = 32;
  const auto add = [&passwords = project.passwords](const std::string& value) {
    if (!value.empty() && passwords.size() < kMostPasswords &&
        std::ranges::count(passwords, value) == 0) {
      passwords.push_back(value);
    }
  };
  for (const Service& service : project.services) {
    for (const std::string& entry : service.program.environment.value_or(Words())) {
      const std::size_t sign = entry.find('=');
      if (calls::upper_case(entry.substr(0, sign)).find("PASS") != std::string::npos) {
        add(entry.substr(sign + 1));
      }
    }
  }
  for (const Secret& secret : secrets) {
    add(secret.value.substr(0, secret.value.find_last_not_of("\r\n") + 1));
  }
  for (const std::vector<RowQuery>* const queries : {&project.checks, &project.tables}) {
    for (const RowQuery& query : *queries) {
      const auto is_named =
          [name = query.database.substr(0, query.database.find('/'))](const Service& it) {
            return it.name == name || std::ranges::count(it.machines, name) > 0;
          };
      if (!query.database.empty() && std::ranges::none_of(project.services, is_named)) {
        throw faults::InputError(project.redactor.redacted(
            fmt::format("{}: expected the name of a service as the database, got \"{}\"",
                        query.place, query.database)));
      }
    }
  }
}

}  // namespace compose
