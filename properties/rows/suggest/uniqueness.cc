// A value is unique, or occurs a limited number of times.
//
// In a small run most columns happen to be unique. So a check also needs a sign that the
// application means it: it looks for the value before it inserts it, or it hands out numbers or
// seats.
#include <algorithm>
#include <map>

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
          terms[i + 2].kind == calls::Token::Kind::literal &&
          std::ranges::count(table.state_columns, column, &StateColumn::column) == 0 &&
          std::ranges::count(table.undoing_columns, column) == 0) {
        lookup.equalities[column] = terms[i + 2].text;
      }
    }
  }
  return lookup;
}

// Whether the same request then inserts a row that the lookup would have found.
bool precedes_insert(const Facts& facts, const TableFacts& table, const Lookup& lookup) {
  return std::ranges::any_of(table.lives, [&](const Life& life) {
    const Life::Version& first = life.versions.front();
    const Step& step = facts.steps[first.step];
    return life.is_new() && step.at_us >= lookup.at_us &&
           step.request == facts.request_at(lookup.at_us) &&
           std::ranges::all_of(lookup.equalities,
                               [&](const auto& it) { return first.after[it.first] == it.second; });
  });
}

// The most valid rows that are equal in these columns.
std::size_t largest_group(const TableFacts& table, const Columns& columns) {
  const Selection valid = table.valid();
  std::map<Row, std::size_t> sizes;
  std::size_t largest = 0;
  for (const Row& row : table.end->rows) {
    Row values;
    std::ranges::transform(columns, std::back_inserter(values),
                           [&](std::size_t column) { return row[column]; });
    if (valid.has(row) && std::ranges::count(values, Value()) == 0) {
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

void add_group_limit(const Facts& facts, const TableFacts& table, const Columns& columns,
                     const char* reason, Suggestions& to) {
  const std::size_t most = largest_group(table, columns);
  if (most == 0 || is_enforced(facts, table, columns)) {
    return;
  }
  const Selection valid = table.valid();
  Conditions conditions = conditions_of(table, valid);
  std::vector<std::string> names;
  std::vector<std::string> sql;
  for (const std::size_t column : columns) {
    names.push_back(table.column_name(column));
    sql.push_back(column_sql(table, column));
    conditions.push_back(sql.back() + " IS NOT NULL");
  }
  const std::string rows = rows_in_words(table, valid);
  const std::string grouped = fmt::to_string(fmt::join(sql, ", "));
  Check& check = to.checks.emplace_back(
      Check{.name = {}, .reason = reason, .query = {}, .database = facts.database_of(table)});
  if (columns.empty()) {
    check.name = fmt::format("the number of {} is at most {}", rows, most);
    check.query = fmt::format("SELECT n FROM (SELECT count(*) AS n FROM {}{}) counted WHERE n > {}",
                              table_sql(table), where_sql(conditions), most);
    return;
  }
  check.name =
      fmt::format("no {} {} have the same {}", most == 1 ? "two" : std::to_string(most + 1), rows,
                  fmt::join(names, " and "));
  check.query =
      fmt::format("SELECT {0}, count(*) AS n FROM {1}{2}\nGROUP BY {0} HAVING count(*) > {3}",
                  grouped, table_sql(table), where_sql(conditions), most);
}

void add_by_lookups(const Facts& facts, const TableFacts& table, bool is_limited, Suggestions& to) {
  std::set<Columns> looked_for;
  std::set<Columns> counted_and_inserted;
  std::set<Columns> counted_and_refused;
  for (const calls::Call& call : facts.sample.statements) {
    const std::optional<Lookup> lookup = lookup_in(table, call);
    if (!lookup) {
      continue;
    }
    Columns columns;
    for (const auto& [column, value] : lookup->equalities) {
      columns.insert(column);
    }
    const bool inserts = precedes_insert(facts, table, *lookup);
    const std::size_t request = facts.request_at(lookup->at_us);
    if (lookup->has_found_nothing && inserts && !columns.empty()) {
      looked_for.insert(columns);
    } else if (lookup->counts && inserts) {
      counted_and_inserted.insert(columns);
    } else if (lookup->counts && request != kBackground &&
               facts.sample.requests[request].status / 100 == 4) {
      counted_and_refused.insert(columns);
    }
  }
  for (const Columns& columns : looked_for) {
    if (largest_group(table, columns) == 1) {
      add_group_limit(facts, table, columns,
                      "The application looks for such a row before it inserts one.", to);
    }
  }
  for (const Columns& columns : counted_and_inserted) {
    if (counted_and_refused.contains(columns) && !(is_limited && columns.empty())) {
      add_group_limit(facts, table, columns,
                      "The application counts such rows before it inserts one, and has refused "
                      "more.",
                      to);
    }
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
    const auto unique =
        std::ranges::find(scopes, 1U, [&](const Columns& it) { return largest_group(table, it); });
    if (unique != scopes.end()) {
      add_group_limit(facts, table, *unique, "Each new row has got one of its own.", to);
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
    }
  }
}

}  // namespace suggest
