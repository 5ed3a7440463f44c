// A value is unique or occurs a limited number of times, and periods do not overlap.
//
// In a small run most columns happen to be unique. So a check also needs a sign that the
// application means it: it looks for the value before it inserts it, or it hands out numbers or
// seats.
#include <algorithm>
#include <map>
#include <ranges>

#include "properties/rows/suggest/names.h"
#include "properties/rows/suggest/shapes.h"
#include "properties/rows/suggest/sql_text.h"
#include "simnet/calls/bytes.h"
#include "simnet/calls/sql_effects.h"
#include "system/text/text.h"

namespace suggest {
namespace {

using Columns = std::set<std::size_t>;

// A read of one table.
struct Lookup {
  std::map<std::size_t, std::string> equalities;  // by column, without those of states
  std::optional<std::string> state = {};          // the main one, if it asks for one
  bool counts = false;
  bool has_found_nothing = false;
  std::int64_t at_us = 0;
};

std::optional<Lookup> lookup_in(const TableFacts& table, const calls::Call& call) {
  const calls::Request& request = call.request;
  if (!call.answer || request.reads.size() != 1 ||
      calls::lower_case(*request.reads.begin()) != calls::lower_case(table.name())) {
    return std::nullopt;
  }
  const std::string text = calls::lower_case(request.text);
  const std::vector<Row>& found = call.answer->rows;
  const bool is_no = found.size() == 1 && (found[0] == Row{"f"} || found[0] == Row{"0"});
  Lookup lookup{
      .equalities = {},
      .counts = text.find("count(") != std::string::npos,
      .has_found_nothing = found.empty() || (is_no && text.find("exists") != std::string::npos),
      .at_us = call.request_transfer.sent_us};
  const auto dialect =
      table.engine == rows::Engine::mysql ? calls::Dialect::mysql : calls::Dialect::postgres;
  for (const std::vector<calls::SqlTerm>& terms : terms_of_statements(request, dialect)) {
    for (std::size_t i = 0; i + 2 < terms.size(); ++i) {
      const auto column = static_cast<std::size_t>(
          std::ranges::find(table.end->columns, calls::lower_case(terms[i].text),
                            [](const rows::Column& it) { return calls::lower_case(it.name); }) -
          table.end->columns.begin());
      if (terms[i].is_name() && column < table.end->columns.size() && terms[i + 1].is("=") &&
          terms[i + 2].kind == calls::Token::Kind::literal) {
        if (std::ranges::count(table.state_columns, column, &StateColumn::column) == 0 &&
            std::ranges::count(table.undoing_columns, column) == 0) {
          lookup.equalities[column] = terms[i + 2].text;
        } else if (!table.state_columns.empty() && column == table.state_columns.front().column) {
          lookup.state = terms[i + 2].text;
        }
      }
    }
  }
  return lookup;
}

Selection selection_of(const TableFacts& table, const Lookup& lookup) {
  return lookup.state ? Selection{.by = table.main_state(), .states = {lookup.state}}
                      : table.valid();
}

bool matches(const Row& row, const Lookup& lookup) {
  return !row.empty() && std::ranges::all_of(lookup.equalities, [&](const auto& it) {
    return row[it.first] == it.second;
  });
}

// Whether the same request then inserts a row that the lookup would find in the end.
bool precedes_insert(const Facts& facts, const TableFacts& table, const Lookup& lookup) {
  return std::ranges::any_of(table.lives, [&](const Life& life) {
    const Life::Version& first = life.versions.front();
    const Step& step = facts.steps[first.step];
    const auto has_state = [&](const Life::Version& it) {
      return selection_of(table, lookup).has(it.after);
    };
    return life.is_new() && step.at_us >= lookup.at_us &&
           step.request == facts.request_at(lookup.at_us) && matches(first.after, lookup) &&
           (!lookup.state || std::ranges::any_of(life.versions, has_state));
  });
}

// The most of these rows that are equal in the columns.
std::size_t largest_group(const TableFacts& table, const Selection& selection,
                          const Columns& columns) {
  std::map<Row, std::size_t> sizes;
  std::size_t largest = 0;
  for (const Row& row : table.end->rows) {
    Row values;
    std::ranges::transform(columns, std::back_inserter(values),
                           [&](std::size_t column) { return row[column]; });
    if (selection.has(row) && std::ranges::count(values, Value()) == 0) {
      largest = std::max(largest, ++sizes[values]);
    }
  }
  return largest;
}

bool is_enforced(const Facts& facts, const TableFacts& table, const Columns& columns) {
  std::set<std::string> names;
  for (const std::size_t column : columns) {
    names.insert(calls::lower_case(table.column_name(column)));
  }
  const auto covers = [&](const auto& key, const auto& all) {
    return !key.empty() && std::ranges::includes(all, key);
  };
  const auto known = facts.sample.schema.tables.find(calls::lower_case(table.name()));
  return covers(Columns(table.end->key.begin(), table.end->key.end()), columns) ||
         (known != facts.sample.schema.tables.end() &&
          std::ranges::any_of(known->second.unique_keys,
                              [&](const auto& key) { return covers(key, names); }));
}

// REQUIRES: there are columns.
void add_unique(const Facts& facts, const TableFacts& table, const Selection& selection,
                const Columns& columns, const char* reason, Suggestions& to) {
  if (largest_group(table, selection, columns) != 1 || is_enforced(facts, table, columns)) {
    return;
  }
  Conditions conditions = conditions_of(table, selection);
  std::vector<std::string> names;
  std::vector<std::string> sql;
  for (const std::size_t column : columns) {
    names.push_back(table.column_name(column));
    sql.push_back(column_sql(table, column));
    conditions.push_back(sql.back() + " IS NOT NULL");
  }
  to.checks.push_back(
      {.name = fmt::format("no two {} have the same {}", rows_in_words(table, selection),
                           fmt::join(names, " and ")),
       .reason = reason,
       .query =
           fmt::format("SELECT {0}, count(*) AS n FROM {1}{2}\nGROUP BY {0} HAVING count(*) > 1",
                       fmt::join(sql, ", "), table_sql(table), where_sql(conditions)),
       .database = facts.database_of(table)});
}

// For the rows that the application has counted before it refused one more. Other groups may have
// other limits.
void add_counted_limit(const Facts& facts, const TableFacts& table, const Lookup& lookup,
                       Suggestions& to) {
  const Selection selection = selection_of(table, lookup);
  const auto is_counted = [&](const Row& row) {
    return selection.has(row) && matches(row, lookup);
  };
  const auto most = std::ranges::count_if(table.end->rows, is_counted);
  if (most == 0) {
    return;
  }
  Conditions conditions;
  for (const auto& [column, value] : lookup.equalities) {
    conditions.push_back(column_sql(table, column) + " = " + text_sql(value, table.engine));
  }
  const std::string group =
      conditions.empty() ? "" : fmt::format(" with {}", fmt::join(conditions, " and "));
  std::ranges::copy(conditions_of(table, selection), std::back_inserter(conditions));
  const std::string rows = fmt::format("FROM {}{}", table_sql(table), where_sql(conditions));
  to.checks.push_back(
      {.name = fmt::format("the number of {}{} is at most {}", rows_in_words(table, selection),
                           group, most),
       .reason = "The application counts these rows before it inserts one, and has refused more.",
       .query =
           fmt::format("SELECT n FROM (SELECT count(*) AS n {}) counted WHERE n > {}", rows, most),
       .database = facts.database_of(table),
       .witness = "SELECT 1 " + rows});
}

void add_by_lookups(const Facts& facts, const TableFacts& table, bool is_limited, Suggestions& to) {
  std::set<std::string> guards;  // the counts that have come before an insert, as operations
  for (const calls::Call& call : facts.sample.statements) {
    const std::optional<Lookup> lookup = lookup_in(table, call);
    const std::size_t request = lookup ? facts.request_at(lookup->at_us) : kBackground;
    if (!lookup || request == kBackground) {
      continue;
    }
    const auto keys = std::views::keys(lookup->equalities);
    const bool inserts = precedes_insert(facts, table, *lookup);
    const std::string guard =
        facts.sample.requests[request].operation + " " + call.request.operation;
    if (lookup->has_found_nothing && inserts && !keys.empty()) {
      add_unique(facts, table, selection_of(table, *lookup), {keys.begin(), keys.end()},
                 "The application looks for such a row before it inserts one.", to);
    } else if (lookup->counts && inserts) {
      guards.insert(guard);
    } else if (guards.contains(guard) && !is_limited) {
      add_counted_limit(facts, table, *lookup, to);
    }
  }
}

// As two stays in one room.
void add_no_overlap(const Facts& facts, const TableFacts& table, Suggestions& to) {
  const std::vector<rows::Column>& columns = table.end->columns;
  const auto time_that = [&](Meaning meaning) {
    return static_cast<std::size_t>(std::ranges::find_if(columns,
                                                         [&](const rows::Column& it) {
                                                           return it.is_time &&
                                                                  means(it.name, meaning);
                                                         }) -
                                    columns.begin());
  };
  const std::size_t begin = time_that(Meaning::beginning);
  const std::size_t end = time_that(Meaning::ending);
  if (begin == columns.size() || end == columns.size() || table.end->key.size() != 1) {
    return;
  }
  for (const Reference& reference : table.references) {
    if (reference.parent->has_new_rows() || means(reference.parent->name(), Meaning::visitor) ||
        !reference.parent->levels.empty()) {
      continue;
    }
    const auto of = [&](std::size_t column, const char* alias) {
      return column_sql(table, column, alias);
    };
    const std::size_t key = table.end->key.front();
    Conditions conditions = conditions_of(table, table.valid(), "a");
    std::ranges::copy(conditions_of(table, table.valid(), "b"), std::back_inserter(conditions));
    conditions.push_back(fmt::format("{} < {} AND {} < {}", of(begin, "a"), of(end, "b"),
                                     of(begin, "b"), of(end, "a")));
    to.checks.push_back({.name = fmt::format("no two {} with the same {} overlap",
                                             rows_in_words(table, table.valid()),
                                             table.column_name(reference.column)),
                         .reason = "Their periods have not overlapped.",
                         .query = fmt::format("SELECT {0} AS one, {1} AS other FROM {2} a JOIN {2} "
                                              "b ON {3} = {4} AND {0} < {1}\nWHERE {5}",
                                              of(key, "a"), of(key, "b"), table_sql(table),
                                              of(reference.column, "a"), of(reference.column, "b"),
                                              fmt::join(conditions, " AND ")),
                         .database = facts.database_of(table)});
  }
}

// A code that the client has sent, such as that of a coupon, is not handed out.
bool is_handed_out(const Facts& facts, const TableFacts& table, std::size_t column) {
  const std::string& name = table.column_name(column);
  const auto is_from_client = [&](const Life& life) {
    const Life::Version& first = life.versions.front();
    const std::size_t request = facts.steps[first.step].request;
    if (!life.is_new() || request == kBackground) {
      return false;
    }
    const Request& it = facts.sample.requests[request];
    const std::string value = first.after[column].value_or("");
    return !fixed_in(value) && (it.path + " " + it.body).find(value) != std::string::npos;
  };
  const bool refers = std::ranges::count(table.references, column, &Reference::column) > 0;
  return !table.end->columns[column].is_generated && !means(name, Meaning::state) &&
         (means(name, Meaning::place) ||
          (means(name, Meaning::serial_number) && !refers && !means(name, Meaning::stock) &&
           std::ranges::none_of(table.lives, is_from_client)));
}

void add_by_names(const Facts& facts, const TableFacts& table, Suggestions& to) {
  for (std::size_t column = 0; column < table.end->columns.size(); ++column) {
    // One row says nothing about a number, but a seat is sold once.
    if (!is_handed_out(facts, table, column) ||
        (table.lives.size() < 2 && !means(table.column_name(column), Meaning::place))) {
      continue;
    }
    std::vector<Columns> scopes{{column}};
    for (const Reference& reference : table.references) {
      if (!reference.parent->has_new_rows()) {
        scopes.push_back({column, reference.column});
      }
    }
    const auto unique = std::ranges::find(
        scopes, 1U, [&](const Columns& it) { return largest_group(table, table.valid(), it); });
    if (unique != scopes.end()) {
      add_unique(facts, table, table.valid(), *unique, "Each new row has got one of its own.", to);
    }
  }
}

}  // namespace

void add_uniqueness(const Facts& facts, const std::set<const TableFacts*>& limited,
                    Suggestions& to) {
  for (const TableFacts& table : facts.tables) {
    // Without a state, a row that has expired cannot be told from one that counts.
    const bool may_expire =
        !table.main_state() && std::ranges::any_of(table.end->columns, [](const rows::Column& it) {
          return means(it.name, Meaning::expiry);
        });
    if (table.has_new_rows() && !table.is_record && !may_expire) {
      add_by_lookups(facts, table, limited.contains(&table), to);
      add_by_names(facts, table, to);
      add_no_overlap(facts, table, to);
    }
  }
}

}  // namespace suggest
