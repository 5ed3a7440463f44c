#include "simnet/calls/row_touches.h"

#include <algorithm>
#include <utility>

namespace calls {
namespace {

using StatementKind = SqlEffect::Kind;

// Of one use. Beyond these, it counts as touching all that its simpler conditions allow.
constexpr std::size_t kMostAlternatives = 64;
constexpr std::size_t kMostTouchedRows = 64;

bool allows_any_row(const std::vector<RowValues>& alternatives) {
  return std::ranges::any_of(alternatives, &RowValues::empty);
}

std::optional<SqlUses> plain_uses_in(SqlTerms terms, const StatementFootprint& statement,
                                     const Schema& schema) {
  const SqlEffect& effect = statement.effect;
  if (effect.kind < StatementKind::read || effect.kind == StatementKind::anything ||
      statement.has_other_isolation) {
    return std::nullopt;
  }
  std::optional<SqlUses> uses = uses_in(terms, schema);
  const auto is_used = [&](const std::string& table) {
    return std::ranges::count(uses->uses, table, &TableUse::table) > 0;
  };
  const auto is_plain = [&](const TableUse& it) { return is_plain_table(schema, it.table); };
  // A query that mentions a word such as SET counts as a write.
  const bool is_misjudged = effect.kind == StatementKind::remove && !effect.only_deletes;
  return uses && !is_misjudged && std::ranges::all_of(effect.tables, is_used) &&
                 std::ranges::all_of(uses->uses, is_plain)
             ? std::move(uses)
             : std::nullopt;
}

}  // namespace

RowTouches::RowTouches(const Schema& schema, KnownRows& rows, Protocol store,
                       StatementFootprint statement, SqlTerms terms)
    : schema_(schema),
      rows_(rows),
      store_(store),
      statement_(std::move(statement)),
      uses_(plain_uses_in(terms, statement_, schema)) {}

RowTouches::Alternatives RowTouches::alternatives_of_join(UsedColumn own, UsedColumn other,
                                                          std::size_t use) const {
  if (own.use != use) {
    std::swap(own, other);
  }
  const std::optional<Reach>& source = reaches_.at(other.use);
  const std::string& table = uses_.value().uses.at(other.use).table;
  if (own.use != use || !source || !source->rows ||
      may_change_unnamed(schema_, table, other.name)) {
    return {{}};
  }
  const std::optional<KnownRows::Values> values = rows_.values_in(table, *source->rows, other.name);
  if (!values || values->size() > kMostAlternatives) {
    return {{}};
  }
  Alternatives alternatives;
  for (const std::string& value : *values) {
    alternatives.push_back({{own.name, value}});
  }
  return alternatives;
}

RowTouches::Alternatives RowTouches::alternatives_of(const RowCondition& condition,
                                                     std::size_t use) const {
  using enum RowCondition::Kind;
  if (condition.kind == has_value) {
    return {condition.column.use == use ? RowValues{{condition.column.name, condition.value}}
                                        : RowValues()};
  }
  if (condition.kind == equals_column) {
    return alternatives_of_join(condition.column, condition.other, use);
  }
  Alternatives all = condition.kind == all_of ? Alternatives{{}} : Alternatives();
  for (const RowCondition& part : condition.parts) {
    const Alternatives more = alternatives_of(part, use);
    if (condition.kind == any_of) {
      all.insert(all.end(), more.begin(), more.end());
    } else if (all.size() * more.size() <= kMostAlternatives) {
      for (const RowValues& earlier : std::exchange(all, {})) {
        for (const RowValues& further : more) {
          all.emplace_back(earlier).insert(further.begin(), further.end());
        }
      }
    }
  }
  return allows_any_row(all) ? Alternatives{{}} : all;
}

RowTouches::Reach RowTouches::reach_of(const std::string& table, Alternatives alternatives) const {
  for (RowValues& values : alternatives) {
    std::erase_if(values,
                  [&](const auto& it) { return may_change_unnamed(schema_, table, it.first); });
  }
  Reach reach{.alternatives = std::move(alternatives)};
  if (rows_.knows(table)) {
    reach.rows = rows_.find(table, reach.alternatives);
  }
  return reach;
}

bool RowTouches::names_a_key(std::size_t use, const Alternatives& alternatives) const {
  const Schema::Table& table = schema_.tables.at(uses_.value().uses.at(use).table);
  const auto is_in_key = [&](const RowValues::value_type& value) {
    const auto has_it = [&](const auto& columns) { return columns.contains(value.first); };
    return std::ranges::any_of(table.unique_keys, has_it) ||
           std::ranges::any_of(table.foreign_keys, has_it, &Schema::ForeignKey::columns);
  };
  return std::ranges::all_of(
      alternatives, [&](const RowValues& it) { return std::ranges::any_of(it, is_in_key); });
}

// Each use rests only on those that are resolved before it. If two could restrict each other, an
// insert into either table would seem to concern neither. The most selective ones come first.
void RowTouches::resolve_uses() {
  const std::vector<TableUse>& uses = uses_.value().uses;
  reaches_.assign(uses.size(), std::nullopt);
  for (std::size_t done = 0; done < uses.size(); ++done) {
    std::size_t best = 0;
    int best_rank = -1;
    for (std::size_t use = 0; use < uses.size() && best_rank < 2; ++use) {
      if (reaches_[use]) {
        continue;
      }
      const Alternatives alternatives = alternatives_of(uses[use].condition, use);
      const int rank = static_cast<int>(names_a_key(use, alternatives)) +
                       static_cast<int>(!allows_any_row(alternatives));
      if (rank > best_rank) {
        best = use;
        best_rank = rank;
      }
    }
    reaches_[best] = reach_of(uses[best].table, alternatives_of(uses[best].condition, best));
  }
}

// As a statement of this kind on this row alone.
void RowTouches::add(const std::string& table, RowValues row, StatementKind kind,
                     const GivenValues& assigned) {
  SqlEffect effect{.kind = kind, .tables = {table}};
  effect.is_plain_insert = kind == StatementKind::insert;
  effect.only_deletes = kind == StatementKind::remove;
  for (const auto& [column, value] : assigned) {
    effect.assigned.insert(column);
  }
  const Mode write_mode = statement_.is_in_transaction ? Mode::lock : Mode::write;
  const Touch named{.store = store_,
                    .mode = kind == StatementKind::read ? Mode::read : write_mode,
                    .row = std::move(row)};
  add_touches(footprint_,
              touches_by_schema(schema_, effect, named, write_mode,
                                effect.only_deletes ? Children::left_out : Children::included));
}

// A statement of MySQL that writes or locks does so also with what it reads, and with the gaps.
void RowTouches::add_read(const std::string& table, const Alternatives& alternatives) {
  const bool locks = store_ == Protocol::mysql && statement_.effect.kind != StatementKind::read;
  for (const RowValues& values : alternatives) {
    add(table, values, locks ? StatementKind::lock : StatementKind::read);
  }
}

void RowTouches::add_rows(const std::string& table, const Reach& reach, StatementKind kind) {
  Alternatives touched;
  if (reach.rows && reach.rows->size() <= kMostTouchedRows) {
    for (const std::size_t place : *reach.rows) {
      touched.push_back(rows_.constant_values(table, place));
    }
  } else {
    touched = reach.alternatives;
    for (RowValues& values : touched) {
      std::erase_if(values, [&](const auto& it) { return uses_->assigned.contains(it.first); });
    }
  }
  for (const RowValues& values : touched) {
    add(table, values, kind, uses_.value().assigned);
    if (kind == StatementKind::remove && deleted_.emplace(table, values).second) {
      add_children(table, values);
    }
  }
}

void RowTouches::add_update(const std::string& table, const Reach& reach) {
  for (const std::size_t place : reach.rows.value_or(KnownRows::Places())) {
    rows_.assign(table, place, uses_.value().assigned);
  }
  add_rows(table, reach, StatementKind::update);
}

// A foreign key refuses, cascades or sets NULL. None of these gives a row a value that it has not
// had, but SET DEFAULT does.
void RowTouches::add_children(const std::string& table, const RowValues& deleted) {
  for (const auto& [name, child] : schema_.tables) {
    for (const Schema::ForeignKey& key : child.foreign_keys) {
      if (key.parent != table) {
        continue;
      }
      RowValues referring;
      bool has_default = false;
      for (const Schema::Column& column : child.columns) {
        const auto referenced = key.columns.find(column.name);
        if (referenced != key.columns.end() && deleted.contains(referenced->second)) {
          referring.emplace(column.name, deleted.at(referenced->second));
        }
        has_default = has_default || (referenced != key.columns.end() && column.has_default);
      }
      if (has_default || !is_plain_table(schema_, name) || deleted_.size() > kMostTouchedRows) {
        add_touches(footprint_, statement_.footprint);
        rows_.forget(name);
        continue;
      }
      const Reach reach = reach_of(name, {referring});
      add_read(name, reach.alternatives);
      add_rows(name, reach, StatementKind::remove);
    }
  }
}

GivenValues RowTouches::with_defaults(const std::string& table, GivenValues given) const {
  for (const Schema::Column& column : schema_.tables.at(table).columns) {
    if (!column.has_default) {
      given.emplace(column.name, kNoValue);
    }
    // MySQL draws a value also for these.
    const auto value = given.find(column.name);
    if (column.is_drawn && value != given.end() &&
        (value->second == "0" || value->second == kNoValue)) {
      given.erase(value);
    }
  }
  return given;
}

// The rows of the answer are in the order of VALUES. An upsert may return other rows.
void RowTouches::learn_returned_values(const std::string& table, const Answer& answer) {
  const SqlUses& uses = uses_.value();
  if (std::exchange(has_learned_, true) || uses.is_upsert ||
      answer.rows.size() != inserted_.size()) {
    return;
  }
  for (std::size_t i = 0; i < inserted_.size(); ++i) {
    for (std::size_t j = 0; j < uses.returned.size() && j < answer.rows[i].size(); ++j) {
      if (!uses.returned[j].empty()) {
        rows_.learn(table, inserted_[i], uses.returned[j], answer.rows[i][j]);
      }
    }
  }
}

void RowTouches::add_upsert(const std::string& table, const RowValues& row) {
  Alternatives taken;
  for (const std::set<std::string>& key : schema_.tables.at(table).unique_keys) {
    taken.push_back(only_columns(row, key));
  }
  Reach reach = reach_of(table, std::move(taken));
  std::erase_if(reach.alternatives, has_no_value);
  if (reach.rows && inserted_.size() == 1) {  // of several, one may take the key of the next
    std::erase(*reach.rows, inserted_.front());
  }
  add_read(table, reach.alternatives);
  add_update(table, reach);
}

// Until the answer, nobody else can know an id that the database draws.
void RowTouches::add_insert(const std::string& table, const Answer* answer) {
  const SqlUses& uses = uses_.value();
  for (std::size_t i = inserted_.size(); i < uses.inserted.size(); ++i) {
    inserted_.push_back(rows_.add_row(table, with_defaults(table, uses.inserted[i])));
  }
  if (answer != nullptr) {
    learn_returned_values(table, *answer);
  }
  for (std::size_t i = 0; i < inserted_.size(); ++i) {
    RowValues row = rows_.constant_values(table, inserted_[i]);
    RowValues with_new_ids = row;
    const GivenValues given = with_defaults(table, uses.inserted[i]);
    for (const Schema::Column& column : schema_.tables.at(table).columns) {
      if (column.is_drawn && !given.contains(column.name)) {
        with_new_ids.emplace(column.name, kNoValue);
      }
    }
    if (uses.is_upsert) {
      add_upsert(table, with_new_ids);
    }
    add(table, answer == nullptr ? with_new_ids : row, StatementKind::insert, given);
  }
}

Footprint RowTouches::evaluate(const Answer* answer) {
  const StatementKind kind = statement_.effect.kind;
  const auto is_too_wide = [&](const SqlUses& it) {
    return kind == StatementKind::insert &&
           (it.inserts_unknown_rows || it.inserted.size() > kMostTouchedRows ||
            !rows_.knows(it.uses.front().table));
  };
  if (!uses_ || is_too_wide(*uses_)) {
    for (const Touch& touch : statement_.footprint) {
      if (touch.mode != Mode::read && kind >= StatementKind::read) {
        rows_.forget(touch.name);
      }
    }
    return statement_.footprint;
  }
  deleted_.clear();
  const Mode write_mode = statement_.is_in_transaction ? Mode::lock : Mode::write;
  footprint_ = touches_by_schema(schema_, {.kind = kind, .functions = statement_.effect.functions},
                                 {.store = store_}, write_mode);
  resolve_uses();
  for (std::size_t use = 0; use < reaches_.size(); ++use) {
    const std::string& table = uses_->uses[use].table;
    const Reach& reach = reaches_[use].value();
    const StatementKind own = use == 0 && kind >= StatementKind::insert ? kind
                              : uses_->locks                            ? StatementKind::lock
                                                                        : StatementKind::read;
    if (own == StatementKind::insert) {
      add_insert(table, answer);
      continue;
    }
    add_read(table, reach.alternatives);
    if (own == StatementKind::update) {
      add_update(table, reach);
    } else if (own != StatementKind::read) {
      add_rows(table, reach, own);
    }
  }
  // Nothing tells what stored code writes, or what a changed key does to the rows that refer to it.
  for (const Touch& touch : footprint_) {
    if (touch.mode != Mode::read && touch.row.empty()) {
      rows_.forget(touch.name);
    }
  }
  for (const Touch& touch : statement_.footprint) {
    if (touch.name.empty() && touch.mode == Mode::read) {  // the snapshot of its transaction
      add_touches(footprint_, {touch});
    }
  }
  return footprint_;
}

}  // namespace calls
