#include "simnet/calls/sql_effects.h"

#include <algorithm>

#include "simnet/calls/bytes.h"
#include "simnet/calls/sql.h"
#include "simnet/calls/sql_rows.h"

namespace calls {
namespace {

using EffectKind = SqlEffect::Kind;

// Keywords, types and functions that may stand before a parenthesis, and touch no table or lock.
constexpr std::string_view kHarmlessBeforeParenthesis =
    " ABS ALL AND ANY ARRAY ARRAY_AGG AS AVG BETWEEN BOOL_AND BOOL_OR BY CASE CAST CEIL CHAR "
    "CLOCK_TIMESTAMP COALESCE CONCAT CONFLICT CONVERT COUNT CURRENT_SCHEMA CURRENT_SETTING "
    "CURRENT_TIMESTAMP DATABASE DATE DATE_ADD DATE_SUB DATE_TRUNC DECIMAL DISTINCT ELSE EXCEPT "
    "EXISTS EXTRACT FILTER FLOOR FROM FROM_UNIXTIME GEN_RANDOM_UUID GREATEST GROUP_CONCAT HAVING "
    "IF IFNULL ILIKE IN INTERSECT JOIN JSONB_AGG JSONB_BUILD_OBJECT JSON_AGG JSON_BUILD_OBJECT "
    "JSON_EXTRACT JSON_OBJECT LAST_INSERT_ID LATERAL LEAST LENGTH LIKE LIMIT LOWER MAKE_INTERVAL "
    "MATERIALIZED MAX MIN NOT NOW NULLIF NUMERIC ON OR OVER RAND RANDOM REPLACE RETURNING ROUND "
    "ROW "
    "ROW_COUNT ROW_NUMBER SELECT SET SOME STRING_AGG SUBSTR SUBSTRING SUM THEN TIMESTAMP "
    "TO_TIMESTAMP TRIM UNION UNIX_TIMESTAMP UNNEST UPPER USING UTC_TIMESTAMP UUID VALUE VALUES "
    "VARCHAR VERSION WHEN WHERE ";

// What these functions do takes effect at once, whether or not the transaction commits.
constexpr std::string_view kNotTransactional =
    " CURRVAL FOUND_ROWS "
    "GET_LOCK LASTVAL NEXTVAL PG_ADVISORY_LOCK PG_ADVISORY_LOCK_SHARED PG_ADVISORY_UNLOCK "
    "PG_ADVISORY_UNLOCK_ALL PG_ADVISORY_UNLOCK_SHARED PG_BACKEND_PID PG_SLEEP PG_TRY_ADVISORY_LOCK "
    "PG_TRY_ADVISORY_LOCK_SHARED RELEASE_LOCK SETVAL SET_CONFIG SLEEP ";
// The statements that never contain another one.
constexpr std::string_view kSimpleVerbs =
    " ( ABORT BEGIN CALL CLOSE COMMIT DEALLOCATE DECLARE DELETE DISCARD DO END EXECUTE FETCH "
    "INSERT LISTEN LOCK MERGE NOTIFY PREPARE RELEASE REPLACE RESET ROLLBACK SAVEPOINT SELECT SET "
    "SHOW START TRUNCATE UNLISTEN UNLOCK UPDATE USE VALUES WITH ";

struct TextAndTerms {
  std::string_view text;
  std::vector<SqlTerm> terms = {};
};

SqlTerm bound_term(const Request& request, const std::string& name) {
  const auto bound = std::ranges::find(request.parameters, name, &Parameter::name);
  const Value value = bound == request.parameters.end() ? Value() : bound->value;
  return {value ? Token::Kind::literal : Token::Kind::placeholder, value.value_or("")};
}

std::vector<TextAndTerms> statements_in(const Request& request, Dialect dialect) {
  std::vector<TextAndTerms> statements{{request.text}};
  Tokens tokens(request.text, dialect);
  std::size_t placeholders = 0;
  while (const std::optional<Token> token = tokens.next()) {
    std::vector<SqlTerm>& terms = statements.back().terms;
    if (token->kind == Token::Kind::placeholder) {
      const std::string counted = "$" + std::to_string(++placeholders);
      terms.push_back(bound_term(request, token->text == "?" ? counted : std::string(token->text)));
    } else if (token->kind == Token::Kind::word) {
      terms.push_back({token->kind, upper_case(token->text)});
    } else if (token->text == ";") {
      const std::string_view rest = statements.back().text;
      const auto size = static_cast<std::size_t>(token->text.data() - rest.data());
      statements.back().text = rest.substr(0, size);
      statements.push_back({rest.substr(size + 1)});
    } else {
      // The content of X'4142' is not its value.
      const bool has_prefix = token->text.find('\'') == 1;
      terms.push_back({token->kind, std::string(has_prefix ? token->text : token->content)});
    }
  }
  std::erase_if(statements, [](const TextAndTerms& it) { return it.terms.empty(); });
  return statements;
}

std::size_t count_listed(SqlTerms terms, std::string_view list) {
  return static_cast<std::size_t>(
      std::ranges::count_if(terms, [list](const SqlTerm& it) { return is_listed(it, list); }));
}

// `also_known`: a list as for is_listed().
std::set<std::string> unknown_functions(SqlTerms terms, const std::set<std::string>& tables,
                                        std::string_view also_known = "") {
  std::set<std::string> names;
  for (std::size_t i = 1; i < terms.size(); ++i) {
    const SqlTerm& before = terms[i - 1];
    if (terms[i].is("(") && before.is_name() && !is_listed(before, kHarmlessBeforeParenthesis) &&
        !is_listed(before, also_known) && !tables.contains(lower_case(before.text))) {
      names.insert(lower_case(before.text));
    }
  }
  return names;
}

EffectKind kind_of_statement(SqlTerms terms) {
  const SqlTerm& verb = terms.front();
  if (is_listed(verb, " SET SHOW RESET SAVEPOINT RELEASE DEALLOCATE PREPARE USE LISTEN ")) {
    // These may read tables, or end a transaction.
    return count_listed(terms, " SELECT STATEMENT CONSTRAINTS ") > 0 ||
                   (verb.is("SET") && !unknown_functions(terms, {}).empty()) ||
                   (verb.is("PREPARE") && terms.size() == 3)
               ? EffectKind::anything
               : EffectKind::nothing;
  }
  if (is_listed(verb, " BEGIN START ")) {
    return count_listed(terms, " SNAPSHOT ATOMIC ") > 0 ? EffectKind::anything : EffectKind::begin;
  }
  if (is_listed(verb, " COMMIT END ROLLBACK ABORT ")) {
    return count_listed(terms, " TO PREPARED CHAIN ") > 0 ? EffectKind::anything : EffectKind::end;
  }
  if (is_listed(verb, " SELECT WITH ( ")) {
    if (count_listed(terms, " INSERT DELETE MERGE SET ") > 0) {
      return EffectKind::remove;  // which assumes the least about the rows
    }
    if (count_listed(terms, " INTO ") > 0) {
      return EffectKind::anything;
    }
    return locks_rows(terms) ? EffectKind::lock : EffectKind::read;
  }
  if (is_listed(verb, " INSERT UPDATE ")) {
    return verb.is("INSERT") ? EffectKind::insert : EffectKind::update;
  }
  return is_listed(verb, " DELETE REPLACE MERGE ") ? EffectKind::remove : EffectKind::anything;
}

// PostgreSQL refuses a procedure that commits if a transaction is open, but MySQL does not.
SqlEffect::Commits commits_of_statement(SqlTerms terms, Dialect dialect) {
  using enum SqlEffect::Commits;
  const SqlTerm& verb = terms.front();
  if (is_listed(verb, " COPY LOAD ") || count_listed(terms, " ATOMIC ") > 0 ||
      (verb.is("CALL") && dialect == Dialect::mysql)) {
    return inside;
  }
  const bool only_reads = is_listed(verb, " SELECT WITH ( ") &&
                          kind_of_statement(terms) == EffectKind::read &&
                          (unknown_functions(terms, {}, kNotTransactional).empty() ||
                           count_listed(terms, " AUTOCOMMIT ") > 0);
  return !only_reads &&
                 is_listed(verb,
                           " SELECT WITH ( INSERT UPDATE DELETE REPLACE MERGE CALL DO EXECUTE ")
             ? at_end
             : nothing;
}

bool reads_last_result(SqlTerms terms) {
  return count_listed(terms, " ROW_COUNT FOUND_ROWS WARNING_COUNT ERROR_COUNT ") > 0 ||
         (is_listed(terms.front(), " SHOW GET ") &&
          count_listed(terms, " WARNINGS ERRORS DIAGNOSTICS ") > 0);
}

// SET autocommit = 0, and its other spellings.
std::optional<bool> autocommit_set_by(SqlTerms terms) {
  for (std::size_t i = 0; i + 2 < terms.size(); ++i) {
    if (terms[i].is("AUTOCOMMIT") && terms[i + 1].is("=")) {
      const std::string value = upper_case(terms[i + 2].text);
      return value != "0" && value != "OFF" && value != "FALSE";
    }
  }
  return std::nullopt;
}

// The name after the first `keyword`, without its schema. Empty: there is none.
std::string name_after(SqlTerms terms, std::string_view keyword) {
  SqlTerms rest(std::ranges::find_if(terms, [&](const SqlTerm& it) { return it.is(keyword); }),
                terms.end());
  while (rest.size() > 1 && is_listed(rest[1], " IF NOT EXISTS ")) {
    rest = rest.subspan(1);
  }
  const std::size_t place = rest.size() > 3 && rest[2].is(".") ? 3 : 1;
  return place < rest.size() ? lower_case(rest[place].text) : "";
}

// A second use, in a subquery, a join or a list, may concern other rows.
bool uses_table_once(SqlTerms terms) {
  const bool has_from = is_listed(terms.front(), " SELECT DELETE ");
  if (!is_listed(terms.front(), " SELECT DELETE INSERT UPDATE ") ||
      count_listed(terms.subspan(1), " SELECT JOIN STRAIGHT_JOIN USING FROM ") !=
          (has_from ? 1U : 0U)) {
    return false;
  }
  bool is_among_tables = terms.front().is("UPDATE");
  for (const SqlTerm& term : terms) {
    if (is_among_tables && term.is(",")) {
      return false;
    }
    is_among_tables = term.is("FROM") || (is_among_tables && !is_listed(term, " WHERE SET "));
  }
  return true;
}

void add_inserted_row(SqlTerms terms, SqlEffect& effect) {
  const InsertedRow row = inserted_row(terms).value_or(InsertedRow());
  for (std::size_t i = 0; i < row.values.size(); ++i) {
    const std::optional<std::string>& value = row.values[i];
    const bool is_known = value && *value != "0";  // for MySQL, 0 may ask for the next id
    if (row.columns.empty()) {
      effect.values_by_place.push_back(is_known ? value : std::nullopt);
    } else if (is_known) {
      effect.row.emplace(row.columns[i], *value);
    }
  }
}

SqlEffect effect_of_statement(const TextAndTerms& statement, Dialect dialect, Functions functions) {
  const SqlTerms terms = statement.terms;
  SqlEffect effect{.kind = kind_of_statement(terms)};
  const std::string text = upper_case(statement.text);
  const auto has = [&](std::string_view part) { return text.find(part) != std::string::npos; };
  if (is_listed(terms.front(), " SET BEGIN START ")) {
    effect.changes_isolation = has("SERIALIZABLE") || has("UNCOMMITTED") ||
                               (dialect == Dialect::postgres && has("REPEATABLE"));
    effect.sets_autocommit = autocommit_set_by(terms);
  }
  if (terms.front().is("CREATE")) {
    effect.triggered_table = count_listed(terms, " TRIGGER ") > 0 ? name_after(terms, "ON") : "";
    effect.view = name_after(terms, "VIEW");
  }
  if (effect.kind < EffectKind::read || effect.kind == EffectKind::anything) {
    return effect;
  }
  const Request named = analyse(statement.text, dialect).request;
  for (const std::set<std::string>* const names : {&named.reads, &named.writes}) {
    for (const std::string& name : *names) {
      effect.tables.insert(lower_case(name));
    }
  }
  effect.functions = unknown_functions(terms, effect.tables);
  const bool has_no_known_table =
      effect.tables.empty() && count_listed(terms, " FROM INTO SET ") > 0;
  if (has_no_known_table || statement.text.size() >= kStatementLimit_bytes / 2 ||
      effect.tables.size() >= kValuesLimit ||
      (!effect.functions.empty() && functions == Functions::may_do_anything)) {
    return {};
  }
  effect.assigned = assigned_columns(terms);
  effect.is_plain_insert = effect.kind == EffectKind::insert &&
                           count_listed(terms, " SELECT CONFLICT DUPLICATE IGNORE ") == 0;
  effect.only_deletes = terms.front().is("DELETE");
  if (effect.tables.size() == 1 && uses_table_once(terms)) {
    if (effect.kind == EffectKind::insert) {
      add_inserted_row(terms, effect);
    } else {
      effect.row = row_in_condition(terms);
    }
  }
  return effect;
}

}  // namespace

std::vector<SqlEffect> sql_effects(const Request& request, Dialect dialect, Functions functions) {
  std::vector<SqlEffect> effects;
  for (const TextAndTerms& statement : statements_in(request, dialect)) {
    const SqlTerms terms = statement.terms;
    SqlEffect& effect = effects.emplace_back(effect_of_statement(statement, dialect, functions));
    effect.commits = commits_of_statement(terms, dialect);
    effect.text_begin = static_cast<std::size_t>(statement.text.data() - request.text.data());
    effect.text_size = statement.text.size();
    effect.is_simple = is_listed(terms.front(), kSimpleVerbs);
    effect.reads_last_result = dialect == Dialect::mysql && reads_last_result(terms);
    effect.is_procedure = is_listed(terms.front(), " CALL DO ");
  }
  return effects;
}

std::vector<std::vector<SqlTerm>> terms_of_statements(const Request& request, Dialect dialect) {
  std::vector<std::vector<SqlTerm>> all;
  for (TextAndTerms& statement : statements_in(request, dialect)) {
    all.push_back(std::move(statement.terms));
  }
  return all;
}

}  // namespace calls
