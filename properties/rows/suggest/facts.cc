#include "properties/rows/suggest/facts.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "properties/rows/clients.h"
#include "properties/rows/suggest/names.h"
#include "system/probe/invariant.h"

namespace suggest {
namespace {

// Whether `test(before, after)` holds for some update of the column.
bool has_update(const TableFacts& table, std::size_t column, const auto& test) {
  return std::ranges::any_of(table.lives, [&](const Life& life) {
    return std::ranges::any_of(life.versions, [&](const Life::Version& it) {
      return !it.before.empty() && !it.after.empty() && test(it.before[column], it.after[column]);
    });
  });
}

std::set<Value> values_in(const TableFacts& table, std::size_t column) {
  std::set<Value> values;
  for (const Row& row : table.end->rows) {
    values.insert(row[column]);
  }
  for (const Life& life : table.lives) {
    for (const Life::Version& version : life.versions) {
      for (const Row* const row : {&version.before, &version.after}) {
        if (!row->empty()) {
          values.insert((*row)[column]);
        }
      }
    }
  }
  return values;
}

void add_lives(const Facts& facts, std::size_t index, TableFacts& table) {
  std::multimap<Row, std::size_t> by_latest_row;
  for (const rows::Change& change : facts.sample.history.changes) {
    if (change.table != index) {
      continue;
    }
    std::size_t life = table.lives.size();
    if (const auto known = by_latest_row.find(change.before); known != by_latest_row.end()) {
      life = by_latest_row.extract(known).mapped();
    } else {
      table.lives.emplace_back();
    }
    table.lives[life].versions.push_back(
        {.step = facts.step_at(change.at_us), .before = change.before, .after = change.after});
    if (!change.after.empty()) {
      by_latest_row.emplace(change.after, life);
    }
  }
}

bool is_flag(const std::set<Value>& values) {
  return std::ranges::includes(std::set<Value>{"f", "t"}, values) ||
         std::ranges::includes(std::set<Value>{"0", "1"}, values);
}

void classify_columns(TableFacts& table) {
  std::vector<StateColumn> flags;
  std::vector<StateColumn> nullable;
  for (std::size_t column = 0; column < table.end->columns.size(); ++column) {
    const std::string& name = table.column_name(column);
    const std::set<Value> values = values_in(table, column);
    const bool is_updated = table.is_updated(column);
    const bool is_counted = means(name, Meaning::stock) || means(name, Meaning::money);
    if (means(name, Meaning::state) && !table.end->columns[column].is_time) {
      table.state_columns.push_back({.column = column});
    } else if (!is_updated) {
      const bool is_unset =
          values.size() == 1 && std::set<Value>{Value(), "f", "0"}.contains(*values.begin());
      if (is_unset && means(name, Meaning::undoing) && !means(name, Meaning::bookkeeping)) {
        table.undoing_columns.push_back(column);
      }
    } else if (table.is_quantity(column) &&
               (is_counted || (table.has_fallen(column) && !table.has_new_rows()))) {
      table.levels.push_back(column);
    } else if (means(name, Meaning::bookkeeping)) {
      continue;
    } else if (is_flag(values)) {
      flags.push_back({.column = column});
    } else if (has_update(table, column, [](const Value& a, const Value& b) { return !a != !b; })) {
      nullable.push_back({.column = column, .by_null = true});
    }
  }
  // The state of an address does not change.
  std::ranges::stable_partition(table.state_columns,
                                [&](const StateColumn& it) { return table.is_updated(it.column); });
  table.state_columns.insert(table.state_columns.end(), flags.begin(), flags.end());
  table.state_columns.insert(table.state_columns.end(), nullable.begin(), nullable.end());
}

// A row that begins as "refunded" is a refund, and has not been undone.
void find_undone_states(const Facts& facts, TableFacts& table) {
  const std::optional<StateColumn> by = table.main_state();
  for (const Life& life : table.lives) {
    for (const Life::Version& it : life.versions) {
      if (!by || it.after.empty()) {
        continue;
      }
      const Value state = by->state_of(it.after);
      const std::size_t request = facts.steps[it.step].request;
      const std::string cause =
          request == kBackground ? "" : facts.sample.requests[request].operation;
      const bool changes = !it.before.empty() && by->state_of(it.before) != state;
      if (means(state.value_or(""), Meaning::refusal) ||
          (changes && means(state.value_or("") + " " + cause, Meaning::undoing))) {
        table.undone_states.insert(state);
      }
    }
  }
}

// Those of the parent that the column may refer to, by the catalog or else by their names.
std::vector<std::size_t> referable_columns(const rows::Column& own, const rows::Table& parent) {
  if (!own.referenced_table.empty()) {
    return own.referenced_table == parent.name ? std::vector{parent.column(own.referenced_column)}
                                               : std::vector<std::size_t>();
  }
  std::vector<std::size_t> found;
  for (std::size_t column = 0; column < parent.columns.size() && !own.is_generated; ++column) {
    const std::string& name = parent.columns[column].name;
    const bool identifies = parent.key == std::vector{column} || means(name, Meaning::reference);
    if (identifies && (names_table(own.name, parent.name) || (own.name == name && name != "id"))) {
      found.push_back(column);
    }
  }
  return found;
}

// Each new row has found exactly one parent, which was there before it or came with it.
bool is_borne_out(const TableFacts& child, const Reference& reference) {
  const TableFacts& parent = *reference.parent;
  return std::ranges::all_of(child.lives, [&](const Life& life) {
    const Life::Version& first = life.versions.front();
    if (!life.is_new() || life.last().empty()) {
      return true;
    }
    const auto is_its_parent = [&](const Row& row) {
      return !row.empty() && row[reference.parent_column] == first.after[reference.column];
    };
    const auto comes_later = [&](const Life& it) {
      return it.is_new() && is_its_parent(it.last()) && it.versions.front().step > first.step;
    };
    return first.after[reference.column] &&
           std::ranges::count_if(parent.end->rows, is_its_parent) == 1 &&
           std::ranges::none_of(parent.lives, comes_later);
  });
}

std::map<Value, const Row*> rows_by(const rows::Table& table, std::size_t column) {
  std::map<Value, const Row*> rows;
  for (const Row& row : table.rows) {
    rows.emplace(row[column], &row);
  }
  return rows;
}

void add_references(const std::deque<TableFacts>& all, TableFacts& child) {
  for (std::size_t column = 0; column < child.end->columns.size(); ++column) {
    for (const TableFacts& parent : all) {
      if (&parent == &child || parent.machine != child.machine || parent.is_record) {
        continue;
      }
      for (const std::size_t target : referable_columns(child.end->columns[column], *parent.end)) {
        Reference reference{.column = column, .parent = &parent, .parent_column = target};
        const auto lacks_it = [&](const Life& it) {
          return it.is_new() && !it.versions.front().after[column];
        };
        if (target < parent.end->columns.size() && is_borne_out(child, reference)) {
          reference.first_parents = rows_by(*parent.start, target);
          reference.last_parents = rows_by(*parent.end, target);
          child.references.push_back(std::move(reference));
          break;
        }
        if (!child.is_updated(column) && std::ranges::any_of(child.lives, lacks_it)) {
          child.optional_references.push_back(column);
          break;
        }
      }
    }
  }
}

}  // namespace

std::optional<Fixed> fixed_in(const Value& value) {
  constexpr double kLargest = 1e9;
  const std::optional<double> number = rows::number_in(value);
  return number && std::abs(*number) <= kLargest
             ? std::optional<Fixed>(std::llround(*number * kOne))
             : std::nullopt;
}

const Row& Life::as_of(std::size_t step) const {
  const auto next = std::ranges::upper_bound(versions, step, {}, &Version::step);
  return next == versions.end() ? last() : next->before;
}

bool Selection::has_provisional_state() const {
  return std::ranges::any_of(
      states, [](const Value& it) { return means(it.value_or(""), Meaning::provisional); });
}

const Row* Reference::parent_of(const Row& child) const {
  const auto found = last_parents.find(child[column]);
  return found == last_parents.end() ? nullptr : found->second;
}

const Life* Reference::life_of_parent(const Row& child) const {
  const auto found = std::ranges::find_if(parent->lives, [&](const Life& it) {
    return !it.last().empty() && it.last()[parent_column] == child[column];
  });
  return found == parent->lives.end() ? nullptr : &*found;
}

bool TableFacts::has_new_rows() const { return std::ranges::any_of(lives, &Life::is_new); }

bool TableFacts::is_updated(std::size_t column) const {
  return has_update(*this, column, std::not_equal_to());
}

bool TableFacts::has_fallen(std::size_t column) const {
  return has_update(*this, column, [](const Value& before, const Value& after) {
    return fixed_in(after) && fixed_in(after) < fixed_in(before);
  });
}

bool TableFacts::is_quantity(std::size_t column) const {
  const rows::Column& it = end->columns[column];
  const std::vector<std::string> words = words_of(it.name);
  if (it.is_time || it.is_generated || !it.referenced_table.empty() || words.empty() ||
      words.back() == "id" || std::ranges::count(end->key, column) > 0 ||
      means(it.name, Meaning::state) || means(it.name, Meaning::bookkeeping)) {
    return false;
  }
  std::set<Value> values = values_in(*this, column);
  values.erase(Value());
  return !values.empty() && std::ranges::all_of(values, [](const Value& value) {
    return fixed_in(value).has_value();
  });
}

std::optional<StateColumn> TableFacts::main_state() const {
  return state_columns.empty() ? std::nullopt : std::optional(state_columns.front());
}

Selection TableFacts::finished() const {
  Selection selection{.by = main_state()};
  for (const Life& life : lives) {
    if (selection.by && !life.last().empty()) {
      selection.states.insert(selection.by->state_of(life.last()));
    }
  }
  return selection.states.empty() ? Selection() : selection;
}

Selection TableFacts::valid() const {
  Selection selection = finished();
  std::erase_if(selection.states, [this](const Value& it) { return undone_states.contains(it); });
  return selection;
}

Facts::Facts(const Sample& of) : sample(of) {
  const rows::History& history = sample.history;
  std::set<std::int64_t> times_us;
  std::ranges::transform(history.changes, std::inserter(times_us, times_us.end()),
                         &rows::Change::at_us);
  std::ranges::transform(sample.payments, std::inserter(times_us, times_us.end()), &Payment::at_us);
  for (const std::int64_t at_us : times_us) {
    steps.push_back({.at_us = at_us, .request = request_at(at_us)});
  }
  for (std::size_t i = 0; i < history.end.size(); ++i) {
    if (history.end[i].is_incomplete) {
      continue;
    }
    const bool is_redis = history.end[i].name == rows::kRedisTable;
    const auto engine = sample.engines.find(history.machines[i]);
    TableFacts& table = (is_redis ? of_redis : tables)
                            .emplace_back(TableFacts{.start = &history.start[i],
                                                     .end = &history.end[i],
                                                     .machine = history.machines[i]});
    table.engine = engine == sample.engines.end() ? rows::Engine::sqlite : engine->second;
    add_lives(*this, i, table);
    // A table of events that the run adds nothing to has concerts.
    table.is_record = means(table.name(), Meaning::record) && table.has_new_rows();
    if (!is_redis && !table.is_record && !table.lives.empty()) {
      classify_columns(table);
      find_undone_states(*this, table);
    }
  }
  for (TableFacts& table : tables) {
    if (table.has_new_rows()) {
      add_references(tables, table);
    }
    // A record whose key is that of its parent, such as the mail for an order, is made exactly
    // once.
    std::erase_if(table.references, [&](const Reference& it) {
      return table.is_record && table.end->key != std::vector{it.column};
    });
  }
}

std::size_t Facts::step_at(std::int64_t at_us) const {
  const auto found = std::ranges::lower_bound(steps, at_us, {}, &Step::at_us);
  probe::invariant(found != steps.end() && found->at_us == at_us,
                   "each change and payment has its step");
  return static_cast<std::size_t>(found - steps.begin());
}

std::size_t Facts::request_at(std::int64_t at_us) const {
  for (std::size_t i = sample.requests.size(); i-- > 0;) {
    if (sample.requests[i].began_us <= at_us && at_us <= sample.requests[i].answered_us) {
      return i;
    }
  }
  return kBackground;
}

std::size_t Facts::end_of_work(std::size_t step) const {
  const std::size_t request = steps[step].request;
  while (step + 1 < steps.size() &&
         (request == kBackground || steps[step + 1].request == request)) {
    ++step;
  }
  return step;
}

std::string Facts::database_of(const TableFacts& table) const {
  return std::ranges::count(sample.history.end, table.name(), &rows::Table::name) > 1
             ? table.machine
             : "";
}

}  // namespace suggest
