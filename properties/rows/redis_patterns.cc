#include "properties/rows/redis_patterns.h"

#include <algorithm>
#include <cctype>
#include <optional>

#include "properties/rows/clients.h"
#include "simnet/calls/bytes.h"
#include "simnet/calls/sql_effects.h"
#include "simnet/calls/sql_rows.h"
#include "system/text/text.h"

namespace rows {
namespace {

using calls::SqlTerm;
using calls::SqlTerms;
using Patterns = std::set<std::string>;

// What comes before the first special character. A wildcard stands for the rest, so no rule for
// escapes, classes or characters of several bytes needs to be translated.
std::string key_pattern(const SqlTerm& text, std::string_view wildcards, bool ignores_case) {
  std::string pattern;
  for (const unsigned char c : text.text) {
    if (wildcards.find(static_cast<char>(c)) != std::string_view::npos || c == '\'' || c == '\\') {
      return pattern + "*";
    }
    pattern += ignores_case && std::isalpha(c) != 0
                   ? fmt::format("[{:c}{:c}]", std::tolower(c), std::toupper(c))
                   : fmt::format("\\{:c}", static_cast<char>(c));
  }
  return pattern;
}

// A number is converted before it is compared, and binary keys are shown in hexadecimal.
bool is_plain_text(SqlTerms terms) {
  return terms.size() == 1 && terms[0].kind == calls::Token::Kind::literal &&
         !terms[0].text.empty() && std::isdigit(static_cast<unsigned char>(terms[0].text[0])) == 0;
}

// Nothing: the condition does not restrict the key.
std::optional<Patterns> patterns_of_condition(SqlTerms terms, const std::string& table) {
  if (terms.size() > 2 && terms[1].is(".") && calls::lower_case(terms[0].text) == table) {
    terms = terms.subspan(2);
  }
  if (terms.size() < 3 || !terms[0].is_name() || calls::lower_case(terms[0].text) != "key") {
    return std::nullopt;
  }
  const SqlTerm& comparison = terms[1];
  const std::optional<SqlTerms> list = calls::enclosed(terms.subspan(2));
  const std::vector<SqlTerms> values =
      comparison.is("IN") && list ? calls::split_at(*list, ",") : std::vector{terms.subspan(2)};
  if (!is_listed(comparison, " = IN LIKE GLOB ") || !std::ranges::all_of(values, is_plain_text)) {
    return std::nullopt;
  }
  const std::string_view wildcards = comparison.is("LIKE")   ? "%_"
                                     : comparison.is("GLOB") ? "*?["
                                                             : "";
  Patterns patterns;
  for (const SqlTerms value : values) {
    patterns.insert(key_pattern(value[0], wildcards, comparison.is("LIKE")));
  }
  return patterns;
}

// `terms`: from the name of the table to the end of the query.
std::optional<Patterns> patterns_of_select(SqlTerms terms) {
  const auto where = std::ranges::find_if(terms, [](const SqlTerm& it) { return it.is("WHERE"); });
  const auto place = static_cast<std::size_t>(where - terms.begin());
  const bool has_alias = place == 2 || (place == 3 && terms[1].is("AS"));
  if (where == terms.end() || (place != 1 && !(has_alias && terms[place - 1].is_name()))) {
    return std::nullopt;
  }
  std::size_t end = place + 1;
  for (int depth = 0; end < terms.size(); ++end) {
    depth += static_cast<int>(terms[end].is("(")) - static_cast<int>(terms[end].is(")"));
    if (depth < 0 || (depth == 0 &&
                      is_listed(terms[end], " GROUP HAVING ORDER LIMIT UNION EXCEPT INTERSECT "))) {
      break;
    }
    // The AND of these two does not join conditions.
    if (depth == 0 && is_listed(terms[end], " OR BETWEEN CASE ")) {
      return std::nullopt;
    }
  }
  for (const SqlTerms condition :
       calls::split_at(terms.subspan(place + 1, end - place - 1), "AND")) {
    if (auto found = patterns_of_condition(condition, calls::lower_case(terms[place - 1].text))) {
      return found;
    }
  }
  return std::nullopt;
}

}  // namespace

Patterns redis_patterns_of(const std::string& sql) {
  Patterns all;
  for (const std::vector<SqlTerm>& terms :
       terms_of_statements({.operation = {}, .text = sql}, calls::Dialect::postgres)) {
    for (std::size_t i = 0; i < terms.size(); ++i) {
      const bool qualifies_a_column = i + 1 < terms.size() && terms[i + 1].is(".");
      if (calls::lower_case(terms[i].text) != kRedisTable || qualifies_a_column) {
        continue;
      }
      std::optional<Patterns> own = i > 0 && terms[i - 1].is("FROM")
                                        ? patterns_of_select(SqlTerms(terms).subspan(i))
                                        : std::nullopt;
      if (!own) {
        return {"*"};
      }
      all.merge(*own);
    }
  }
  return all;
}

}  // namespace rows
