// A quantity is never negative, and a count or a sum has a limit.
#include <algorithm>
#include <map>

#include "properties/rows/suggest/names.h"
#include "properties/rows/suggest/shapes.h"
#include "properties/rows/suggest/sql_text.h"
#include "system/text/text.h"

namespace suggest {
namespace {

Fixed amount_in(const Row& row, std::size_t column) { return fixed_in(row[column]).value_or(0); }

// A balance that goes below zero from zero is the source of the money in double-entry books.
bool may_be_negative(const TableFacts& table, std::size_t column) {
  const auto is_negative = [&](const Row& row) {
    return !row.empty() && amount_in(row, column) < 0;
  };
  const auto is_source = [&](const Life& life) {
    const Life::Version& first = life.versions.front();
    return is_negative(life.last()) &&
           amount_in(life.is_new() ? first.after : first.before, column) <= 0;
  };
  return std::ranges::any_of(table.start->rows, is_negative) ||
         (!means(table.column_name(column), Meaning::stock) &&
          std::ranges::any_of(table.lives, is_source));
}

// In a table of entries, which has the balance of each owner only as a sum.
void add_sum_never_negative(const Facts& facts, const TableFacts& table, std::size_t column,
                            Suggestions& to) {
  const std::string& name = table.column_name(column);
  const std::vector<rows::Column>& columns = table.end->columns;
  const auto owner = std::ranges::find_if(columns, [](const rows::Column& it) {
    return !it.is_generated && means(it.name, Meaning::owner);
  });
  const auto spends = [&](const Life& it) {
    return it.is_new() && amount_in(it.versions.front().after, column) < 0;
  };
  if (owner == columns.end() || !(means(name, Meaning::money) || means(name, Meaning::stock)) ||
      table.is_updated(column) || std::ranges::none_of(table.lives, spends)) {
    return;
  }
  const std::size_t group = table.end->column(owner->name);
  std::map<Value, Fixed> sums;
  for (const Row& row : table.end->rows) {
    sums[row[group]] += amount_in(row, column);
  }
  if (std::ranges::all_of(sums, [](const auto& it) { return it.second >= 0; })) {
    to.checks.push_back(
        {.name = fmt::format("no {} has a negative sum of {}.{}", owner->name, table.name(), name),
         .reason = "Requests have added negative entries, and each sum has stayed at 0 or above.",
         .query = fmt::format("SELECT {0}, sum({1}) AS total FROM {2}{3}\n"
                              "GROUP BY {0} HAVING sum({1}) < 0",
                              column_sql(table, group), column_sql(table, column), table_sql(table),
                              where_sql(conditions_of(table, table.finished()))),
         .database = facts.database_of(table)});
  }
}

void add_redis_never_negative(const Facts& facts, const TableFacts& redis, Suggestions& to) {
  const std::size_t key = redis.end->column("key");
  const std::size_t field = redis.end->column("field");
  const std::size_t value = redis.end->column("value");
  std::set<std::string> keys;
  std::set<std::string> fields;
  for (const Life& life : redis.lives) {
    for (const Life::Version& it : life.versions) {
      if (it.before.empty() || it.after.empty() ||
          amount_in(it.after, value) >= amount_in(it.before, value)) {
        continue;
      }
      const std::string name = it.after[key].value_or("") + " " + it.after[field].value_or("");
      const Life::Version& first = life.versions.front();
      if ((means(name, Meaning::stock) || means(name, Meaning::money)) &&
          amount_in(life.is_new() ? first.after : first.before, value) >= 0) {
        keys.insert(text_sql(it.after[key].value_or(""), redis.engine));
        fields.insert(text_sql(it.after[field].value_or(""), redis.engine));
      }
    }
  }
  if (!keys.empty()) {
    const std::string counts =
        fmt::format("SELECT key, field, value FROM redis_keys WHERE key IN ({}) AND field IN ({})",
                    fmt::join(keys, ", "), fmt::join(fields, ", "));
    to.checks.push_back({.name = "no count in Redis is negative",
                         .reason = "Requests have lowered these keys.",
                         .query = counts + " AND value < 0",
                         .database = facts.database_of(redis),
                         .witness = counts,
                         .is_obvious = true});
  }
}

bool is_limit(const TableFacts& table, std::size_t column) {
  return means(table.column_name(column), Meaning::limit) && table.is_quantity(column);
}

// As sold <= capacity.
void add_limit_in_row(const Facts& facts, const TableFacts& table, std::size_t level,
                      Suggestions& to) {
  const auto rises = [&](const Life& life) {
    return std::ranges::any_of(life.versions, [&](const Life::Version& it) {
      return !it.before.empty() && !it.after.empty() &&
             amount_in(it.after, level) > amount_in(it.before, level);
    });
  };
  for (std::size_t limit = 0; limit < table.end->columns.size(); ++limit) {
    const auto is_within = [&](const Row& row) {
      return row.empty() || !row[limit] || amount_in(row, level) <= amount_in(row, limit);
    };
    const auto stays_within = [&](const Life& life) {
      return std::ranges::all_of(life.versions, is_within, &Life::Version::after);
    };
    // What falls as the level rises is the rest, and no limit.
    const auto is_rest = [&](const Life& life) {
      return std::ranges::any_of(life.versions, [&](const Life::Version& it) {
        return !it.before.empty() && !it.after.empty() &&
               amount_in(it.after, level) > amount_in(it.before, level) &&
               amount_in(it.after, limit) < amount_in(it.before, limit);
      });
    };
    if (limit != level && is_limit(table, limit) && std::ranges::any_of(table.lives, rises) &&
        std::ranges::all_of(table.end->rows, is_within) &&
        std::ranges::all_of(table.lives, stays_within) &&
        std::ranges::none_of(table.lives, is_rest)) {
      to.checks.push_back(
          {.name = fmt::format("{}.{} never exceeds {}", table.name(), table.column_name(level),
                               table.column_name(limit)),
           .reason = "Requests have raised it, and it has stayed within that limit.",
           .query =
               fmt::format("SELECT {} FROM {} WHERE {} > {}", key_sql(table, {level, limit}),
                           table_sql(table), column_sql(table, level), column_sql(table, limit)),
           .database = facts.database_of(table)});
    }
  }
}

// The first quantity with that meaning.
std::optional<std::size_t> summed_column(const TableFacts& table, Meaning meaning) {
  for (std::size_t column = 0; column < table.end->columns.size(); ++column) {
    if (means(table.column_name(column), meaning) && table.is_quantity(column)) {
      return column;
    }
  }
  return std::nullopt;
}

// As the orders of a concert and its seats. `reference`: null if the parent has a single row.
bool add_limit_of_parent(const Facts& facts, const TableFacts& child, const TableFacts& parent,
                         const Reference* reference, Suggestions& to) {
  const Selection valid = parent.has_new_rows() ? child.finished() : child.valid();
  for (std::size_t limit = 0; limit < parent.end->columns.size(); ++limit) {
    const std::string& name = parent.column_name(limit);
    const bool is_money = means(name, Meaning::money) && !means(name, Meaning::stock);
    const std::optional<std::size_t> quantity =
        summed_column(child, is_money ? Meaning::money : Meaning::stock);
    if (!is_limit(parent, limit) || !parent.levels.empty() || parent.is_updated(limit) ||
        (is_money && !quantity)) {
      continue;
    }
    std::map<const Row*, Fixed> used;
    for (const Row& row : child.end->rows) {
      const Row* const of =
          reference == nullptr ? parent.end->rows.data() : reference->parent_of(row);
      if (valid.has(row) && of != nullptr) {
        used[of] += quantity ? amount_in(row, *quantity) : kOne;
      }
    }
    // The quantity of an order is no limit for all that refers to it, but only for what reaches it.
    const auto is_within = [&](const auto& it) {
      const Fixed most = amount_in(*it.first, limit);
      return parent.has_new_rows() ? it.second == most : it.second <= most;
    };
    if (used.empty() || !std::ranges::all_of(used, is_within)) {
      continue;
    }
    Conditions conditions = conditions_of(child, valid, "c");
    if (reference != nullptr) {
      conditions.insert(conditions.begin(), column_sql(child, reference->column, "c") + " = " +
                                                column_sql(parent, reference->parent_column, "p"));
    }
    to.checks.push_back(
        {.name = fmt::format("the {} never exceed {}.{}", rows_in_words(child, valid),
                             parent.name(), name),
         .reason = "Requests have added such rows, and they have stayed within that limit.",
         .query = fmt::format(
             "SELECT {} FROM {} p\nWHERE {} < (SELECT {} FROM {} c{})", key_sql(parent, {limit}),
             table_sql(parent), column_sql(parent, limit, "p"),
             quantity ? "sum(" + column_sql(child, *quantity, "c") + ")" : "count(*)",
             table_sql(child), where_sql(conditions)),
         .database = facts.database_of(child)});
    return true;
  }
  return false;
}

bool add_limit_of_rows(const Facts& facts, const TableFacts& child, Suggestions& to) {
  const auto limits_all = [&](const TableFacts& it) {
    return &it != &child && it.machine == child.machine && it.start->rows.size() == 1 &&
           it.end->rows.size() == 1 && means(child.name(), Meaning::order) &&
           add_limit_of_parent(facts, child, it, nullptr, to);
  };
  const auto limits_own = [&](const Reference& it) {
    return !means(it.parent->name(), Meaning::temporary) &&
           add_limit_of_parent(facts, child, *it.parent, &it, to);
  };
  return std::ranges::any_of(child.references, limits_own) ||
         std::ranges::any_of(facts.tables, limits_all);
}

}  // namespace

void add_never_negative(const Facts& facts, Suggestions& to) {
  for (const TableFacts& table : facts.tables) {
    for (const std::size_t column : table.levels) {
      if (table.has_fallen(column) && !may_be_negative(table, column)) {
        to.checks.push_back(
            {.name =
                 fmt::format("{}.{} is never negative", table.name(), table.column_name(column)),
             .reason = "Requests have lowered it.",
             .query = fmt::format("SELECT {} FROM {} WHERE {} < 0", key_sql(table, {column}),
                                  table_sql(table), column_sql(table, column)),
             .database = facts.database_of(table),
             .is_obvious = true});
      }
    }
    for (std::size_t column = 0; column < table.end->columns.size(); ++column) {
      if (!table.is_record && table.has_new_rows() && table.is_quantity(column)) {
        add_sum_never_negative(facts, table, column, to);
      }
    }
  }
  for (const TableFacts& redis : facts.of_redis) {
    add_redis_never_negative(facts, redis, to);
  }
}

std::set<const TableFacts*> add_limits(const Facts& facts, Suggestions& to) {
  std::set<const TableFacts*> limited;
  for (const TableFacts& table : facts.tables) {
    for (const std::size_t level : table.levels) {
      add_limit_in_row(facts, table, level, to);
    }
    const bool is_cart = means(table.name(), Meaning::temporary) && !table.main_state();
    if (table.has_new_rows() && !table.is_record && !is_cart &&
        add_limit_of_rows(facts, table, to)) {
      limited.insert(&table);
    }
  }
  return limited;
}

}  // namespace suggest
