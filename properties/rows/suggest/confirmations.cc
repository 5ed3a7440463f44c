// Each request that was confirmed has its row.
//
// A correct system may report a failure with the status of a success, as in a redirect back to the
// cart. So a request counts as confirmed only if its response is like those that the run has seen.
#include <algorithm>
#include <cctype>
#include <map>
#include <tuple>

#include "properties/rows/provided_tables.h"
#include "properties/rows/suggest/names.h"
#include "properties/rows/suggest/shapes.h"
#include "properties/rows/suggest/sql_text.h"
#include "system/text/text.h"

namespace suggest {
namespace {

// A row that a request has inserted, or brought into another state.
struct Effect {
  const Request* request = nullptr;
  const Life* life = nullptr;
  std::size_t done_at = 0;  // the last step of the request
  bool inserts = false;
};
using Effects = std::vector<Effect>;  // the first of each request

bool is_of_word(unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == '-'; }

std::vector<std::string> words_in_text(std::string_view text) {
  std::vector<std::string> words;
  while (!text.empty()) {
    const std::string_view word(text.begin(), std::ranges::find_if_not(text, is_of_word));
    if (!word.empty()) {
      words.emplace_back(word);
    }
    text.remove_prefix(std::max<std::size_t>(word.size(), 1));
  }
  return words;
}

bool has_word(const std::string& text, const std::string& word) {
  for (std::size_t at = text.find(word); !word.empty() && at != std::string::npos;
       at = text.find(word, at + 1)) {
    if ((at == 0 || !is_of_word(text[at - 1])) && !is_of_word(text[at + word.size()])) {
      return true;
    }
  }
  return false;
}

// A condition that this member of each request meets: the first words that all have, and those that
// state the outcome. Empty: they have nothing in common.
std::string likeness_sql(const Effects& effects, const char* column, std::string Request::* member,
                         rows::Engine engine) {
  constexpr std::size_t kFirstWords = 6;
  const Request& first = *effects.front().request;
  const auto is_common = [&](const std::string& word) {
    return word.find_first_of("0123456789") == std::string::npos &&
           std::ranges::all_of(
               effects, [&](const Effect& it) { return has_word(it.request->*member, word); });
  };
  const auto states_outcome = [](const std::string& word) {
    return means(word, Meaning::state) || word == "ok" || word == "success";
  };
  const std::vector<std::string> words = words_in_text(first.*member);
  std::vector<std::string> kept;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const bool is_outcome = states_outcome(words[i]) || (i > 0 && states_outcome(words[i - 1]));
    const bool is_echo = effects.size() == 1 && has_word(first.path + " " + first.body, words[i]);
    if (is_common(words[i]) && (is_outcome || (kept.size() < kFirstWords && !is_echo))) {
      kept.push_back(words[i]);
    }
  }
  if (!kept.empty()) {
    return fmt::format("r.{} LIKE '%{}%'", column, fmt::join(kept, "%"));
  }
  const bool are_equal = std::ranges::all_of(
      effects, [&](const Effect& it) { return it.request->*member == first.*member; });
  return words.empty() && are_equal
             ? fmt::format("r.{} = {}", column, text_sql(first.*member, engine))
             : "";
}

Conditions confirmed_sql(const Effects& effects, rows::Engine engine) {
  const Request& first = *effects.front().request;
  Conditions conditions{"r.operation = " + text_sql(first.operation, engine),
                        fmt::format("r.status = {}", first.status),
                        first.location.empty()
                            ? likeness_sql(effects, "response", &Request::response, engine)
                            : likeness_sql(effects, "location", &Request::location, engine)};
  std::erase(conditions, "");
  return conditions;
}

// That the request mentions a value which only its own row has. Empty: no column has one. Numbers
// do not count, because one is often a part of another.
std::string mention_sql(const TableFacts& table, const Effects& effects) {
  for (const auto& [name, member] : {std::pair("body", &Request::body),
                                     {"path", &Request::path},
                                     {"idempotency_key", &Request::idempotency_key},
                                     {"response", &Request::response},
                                     {"location", &Request::location}}) {
    for (std::size_t column = 0; column < table.end->columns.size(); ++column) {
      const auto is_mentioned = [&, member = member](const Effect& it) {
        const Value& value = it.life->last()[column];
        return value && !fixed_in(value) && has_word(it.request->*member, *value) &&
               std::ranges::count(table.end->rows, value,
                                  [&](const Row& row) { return row[column]; }) == 1;
      };
      const auto is_state = [&](const StateColumn& it) {
        return it.column == column && !it.by_null;
      };
      if (std::ranges::any_of(table.state_columns, is_state) ||
          !std::ranges::all_of(effects, is_mentioned)) {
        continue;
      }
      const std::string value = column_sql(table, column, "t");
      // In MySQL, the collations of the two may not go together.
      return table.engine == rows::Engine::postgres
                 ? fmt::format("strpos(r.{}, {}::text) > 0", name, value)
             : table.engine == rows::Engine::mysql
                 ? fmt::format("instr(r.{}, CAST({} AS BINARY)) > 0", name, value)
                 : fmt::format("instr(r.{}, {}) > 0", name, value);
    }
  }
  return {};
}

// The states that the rows must be in from the response on. Nothing: even a correct system may
// remove them, as it does a reservation that has expired.
std::optional<Selection> promised_by(const Facts& facts, const TableFacts& table,
                                     const Effects& effects) {
  Selection promised{.by = table.main_state()};
  bool is_finished_by_job = true;
  for (const Effect& effect : effects) {
    if (promised.by) {
      promised.states.insert(promised.by->state_of(effect.life->as_of(effect.done_at)));
    }
    for (const Life::Version& it : effect.life->versions) {
      if (promised.by && it.step > effect.done_at) {
        promised.states.insert(promised.by->state_of(it.after));
      }
    }
    const std::size_t last = effect.life->versions.back().step;
    is_finished_by_job = is_finished_by_job && effect.inserts && last > effect.done_at &&
                         facts.steps[last].request == kBackground;
  }
  if (is_finished_by_job) {  // which may also fail
    return Selection();
  }
  const bool may_expire =
      !promised.by && (means(table.name(), Meaning::temporary) ||
                       std::ranges::any_of(table.end->columns, [](const rows::Column& it) {
                         return means(it.name, Meaning::expiry);
                       }));
  const bool is_vacuous =
      state_sql(table, promised).empty() && !std::ranges::all_of(effects, &Effect::inserts);
  return promised.has_provisional_state() || may_expire || is_vacuous ? std::nullopt
                                                                      : std::optional(promised);
}

std::optional<Check> confirmation_of(const Facts& facts, const TableFacts& table,
                                     const Effects& effects) {
  const Request& first = *effects.front().request;
  const auto is_usual = [&](const Effect& it) {
    return it.request->status == first.status && !it.life->last().empty();
  };
  const std::optional<Selection> promised =
      std::ranges::all_of(effects, is_usual) ? promised_by(facts, table, effects) : std::nullopt;
  if (!promised) {
    return std::nullopt;
  }
  const std::string confirmed =
      fmt::format("FROM {} r\nWHERE {}", rows::kRequestsTable,
                  fmt::join(confirmed_sql(effects, table.engine), " AND "));
  Conditions own{state_sql(table, *promised, "t"), mention_sql(table, effects)};
  const bool is_mentioned = !own.back().empty();
  std::erase(own, "");
  const std::string rows = fmt::format("FROM {} t{}", table_sql(table), where_sql(own));
  const auto before =
      std::ranges::count_if(table.start->rows, [&](const Row& row) { return promised->has(row); });
  return Check{
      .name = fmt::format("each confirmed {} has its row of {}", first.operation,
                          rows_in_words(table, *promised)),
      .reason = "Each request with such a response has written one.",
      .query =
          is_mentioned
              ? fmt::format("SELECT r.client, r.path, r.body {}\n  AND NOT EXISTS (SELECT 1 {})",
                            confirmed, rows)
              : fmt::format("SELECT * FROM (SELECT\n"
                            "  (SELECT count(*) FROM (SELECT DISTINCT client, path, body, "
                            "idempotency_key {}) different) AS confirmed,\n"
                            "  (SELECT count(*) {}) AS written) totals\n"
                            "WHERE {}confirmed > written",
                            traces::escaped(confirmed, {{'\n', "\n    "}}), rows,
                            before == 0 ? "" : fmt::format("{} + ", before)),
      .database = facts.database_of(table),
      .witness =
          fmt::format("SELECT 1 {} AND EXISTS (SELECT 1 FROM {})", confirmed, table_sql(table))};
}

std::map<std::string, Effects> effects_by_operation(const Facts& facts, const TableFacts& table) {
  const std::optional<StateColumn> by = table.main_state();
  std::map<std::size_t, Effect> by_request;
  for (const Life& life : table.lives) {
    for (const Life::Version& it : life.versions) {
      const std::size_t request = facts.steps[it.step].request;
      const bool inserts = it.before.empty();
      if (request != kBackground && !it.after.empty() &&
          (inserts || (by && by->state_of(it.before) != by->state_of(it.after)))) {
        by_request.try_emplace(request, Effect{.request = &facts.sample.requests[request],
                                               .life = &life,
                                               .done_at = facts.end_of_work(it.step),
                                               .inserts = inserts});
      }
    }
  }
  std::map<std::string, Effects> all;
  for (const auto& [index, effect] : by_request) {
    const Request& it = *effect.request;
    if (it.status / 100 < 4 && !it.is_to_bank && !it.operation.starts_with("GET ")) {
      all[effect.request->operation].push_back(effect);
    }
  }
  return all;
}

}  // namespace

// An operation gets one check, and that of an order or a parent is better than others. Beside an
// order, a sign-up or a cart gets none.
void add_confirmations(const Facts& facts, Suggestions& to) {
  using Rank = std::tuple<bool, bool>;
  std::map<std::string, std::pair<Rank, Check>> best;
  const bool has_orders = std::ranges::any_of(facts.tables, [](const TableFacts& it) {
    return !it.lives.empty() && means(it.name(), Meaning::order);
  });
  for (const TableFacts& table : facts.tables) {
    const bool is_of_visitor = means(table.name(), Meaning::visitor);
    if (table.is_record || (is_of_visitor && has_orders)) {
      continue;
    }
    const Rank rank(means(table.name(), Meaning::order),
                    std::ranges::none_of(table.references, [](const Reference& it) {
                      return it.parent->has_new_rows();
                    }));
    for (const auto& [operation, effects] : effects_by_operation(facts, table)) {
      const std::optional<Check> check = confirmation_of(facts, table, effects);
      if (check && (!best.contains(operation) || rank > best.at(operation).first)) {
        best.insert_or_assign(operation, std::pair(rank, *check));
      }
    }
  }
  for (const auto& [operation, ranked] : best) {
    to.checks.push_back(ranked.second);
  }
}

}  // namespace suggest
