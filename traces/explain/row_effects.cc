#include "traces/explain/row_effects.h"

#include <algorithm>
#include <tuple>

#include "properties/rows/clients.h"
#include "simnet/calls/bytes.h"
#include "simnet/calls/sql_rows.h"
#include "system/text/text.h"

namespace run_diff {
namespace {

std::string text_of_row(const rows::Row& row) {
  std::string text;
  for (const rows::Value& value : row) {
    text.append(value.value_or("NULL")).push_back('\n');
  }
  return text;
}

std::string verb_of(const story::CallRow& call) {
  return calls::upper_case(call.operation.substr(0, call.operation.find(' ')));
}

bool has_verb_for(const story::CallRow& call, const rows::Change& change) {
  return verb_of(call) == (change.before.empty()  ? "INSERT"
                           : change.after.empty() ? "DELETE"
                                                  : "UPDATE");
}

// An UPDATE deletes no row, and a DELETE changes none. Other statements may do anything.
bool has_other_verb(const story::CallRow& call, const rows::Change& change) {
  return (verb_of(call) == "UPDATE" || verb_of(call) == "DELETE") && !has_verb_for(call, change);
}

}  // namespace

bool names_row(const story::CallRow& call, const rows::Table& table, const rows::Row& row) {
  if (table.name == rows::kRedisTable) {
    const std::string key = row.at(1).value_or("");
    return call.protocol == calls::Protocol::redis &&
           (std::ranges::count(call.data, key) > 0 ||
            (call.is_script() &&
             std::ranges::count(call.request_values, key, &story::NamedValue::second) > 0));
  }
  const std::string name = calls::lower_case(table.name.substr(table.name.rfind('.') + 1));
  return call.is_sql() && std::ranges::count(call.data, name, calls::lower_case) > 0;
}

bool may_concern(const story::CallRow& call, const rows::Table& table, const rows::Row& row) {
  for (std::size_t i = 0; i < row.size(); ++i) {
    const std::string name = calls::lower_case(table.name + "." + table.columns[i].name);
    const auto given = std::ranges::find(call.request_values, name, &story::NamedValue::first);
    const std::optional<std::string> own =
        calls::comparable_value({.kind = calls::Token::Kind::literal, .text = row[i].value_or("")});
    if (given != call.request_values.end() && own && *own != given->second) {
      return false;
    }
  }
  return true;
}

bool names_changed_column(const story::CallRow& call, const Effect& effect) {
  const rows::Change& change = *effect.change;
  const std::string statement = calls::lower_case(call.operation);
  for (std::size_t i = 0; i < std::min(change.before.size(), change.after.size()); ++i) {
    if (change.before[i] != change.after[i] && !effect.table->columns[i].is_time &&
        statement.find(calls::lower_case(effect.table->columns[i].name)) != std::string::npos) {
      return true;
    }
  }
  return false;
}

RowEffects::RowEffects(const Run& run, const rows::History& history, const rows::Renaming& renaming)
    : run_(run), history_(history), renaming_(renaming) {
  // Within one commit, a row comes after those that it refers to.
  std::vector<const rows::Change*> changes;
  for (const rows::Change& change : history.changes) {
    changes.push_back(&change);
  }
  std::ranges::stable_sort(changes, {}, [&](const rows::Change* it) {
    const std::vector<rows::Column>& columns = history.start[it->table].columns;
    return std::pair(it->at_us, std::ranges::count_if(columns, [](const rows::Column& column) {
                       return !column.referenced_table.empty();
                     }));
  });
  for (const rows::Change* const change : changes) {
    Effect effect{.change = change, .table = &history.start[change->table]};
    find_call(effect);
    effect.row = row_of(effect);
    effect.signature = signature_of(effect);
    rows_[effect.row].effects.push_back(effects_.size());
    effects_.push_back(std::move(effect));
  }
}

const RowLife* RowEffects::find(const std::string& identity) const {
  const auto found = by_identity_.find(identity);
  return found == by_identity_.end() ? nullptr : &rows_[found->second];
}

// Of several that are being served, the one whose arrival or answer is closest in time.
std::size_t RowEffects::request_at(const rows::Change& change) const {
  std::size_t found = story::kNobody;
  story::Time_us least_us = INT64_MAX;
  for (std::size_t i = 0; i < run_.calls.size() && run_.calls[i].sent_us <= change.at_us; ++i) {
    const story::CallRow& call = run_.calls[i];
    constexpr story::Time_us kUnanswered_us = 2'000'000;
    const story::Time_us until_us =
        call.answered_us == story::kNever ? call.arrived_us + kUnanswered_us : call.answered_us;
    const story::Time_us apart_us =
        std::min(change.at_us - call.arrived_us, until_us - change.at_us);
    if (call.is_http() && call.arrived_us != story::kNever && apart_us >= 0 &&
        apart_us <= least_us &&
        run_.story.hosts[call.callee].name == history_.machines[change.table]) {
      found = i;
      least_us = apart_us;
    }
  }
  return found;
}

// A reading may already see a commit that is confirmed a moment later. One whose connection has
// broken is never confirmed, and is seen at a later reading.
void RowEffects::find_call(Effect& effect) const {
  constexpr story::Time_us kBefore_us = 2000;
  constexpr story::Time_us kAfter_us = 50'000;
  const rows::Change& change = *effect.change;
  bool is_server = false;
  std::tuple<int, bool, bool, bool, bool, bool, story::Time_us> best;
  for (std::size_t i = 0; i < run_.calls.size() && run_.calls[i].sent_us <= change.at_us; ++i) {
    const story::CallRow& call = run_.calls[i];
    if (!call.is_to_database() ||
        run_.story.hosts[call.callee].name != history_.machines[change.table]) {
      continue;
    }
    is_server = true;
    const story::Time_us later_us = call.committed_us - change.at_us;
    const bool is_confirmed = call.committed_us != story::kNever && change.connection != 0 &&
                              -kBefore_us <= later_us && later_us <= kAfter_us;
    const bool is_write = call.access == story::CallRow::Access::write || call.is_script();
    const bool is_named = is_write && names_row(call, *effect.table, change.latest()) &&
                          !has_other_verb(call, change);
    const bool fits =
        is_named &&
        (may_concern(call, *effect.table, change.latest()) ||
         may_concern(call, *effect.table, change.before.empty() ? change.after : change.before));
    // Redis has no triggers. A command that has waited is answered just when another one writes.
    const bool keeps_to_its_keys =
        call.protocol == calls::Protocol::redis && !call.is_script() && !call.data.empty();
    const bool may_write = (is_write && !keeps_to_its_keys) ||
                           (call.operation.find('(') != std::string::npos && call.data.empty());
    const int tier = !has_changed_rows(call) && call.answered_us != story::kNever && is_write ? 0
                     : is_confirmed && is_named                                               ? 3
                     : is_confirmed && may_write && later_us <= kBefore_us                    ? 2
                     : fits && call.committed_us == story::kNever && has_verb_for(call, change) &&
                             call.arrived_us != story::kNever && !change.after.empty()
                         ? 1
                         : 0;
    // An INSERT may update another table through a trigger, so there the verb counts last.
    const bool has_verb = has_verb_for(call, change);
    const std::tuple rank(tier, fits, !is_named && call.connection == change.connection,
                          is_named && has_verb, names_changed_column(call, effect), has_verb,
                          is_confirmed ? -std::abs(later_us) : 0);
    if (tier > 0 && rank >= best) {
      best = rank;
      effect.call = i;
      effect.is_indirect = !is_named && !call.is_script();
    }
  }
  if (!is_server) {
    effect.call = request_at(change);
  }
}

// A new row is known by what it was inserted with, and by the rows that it refers to.
std::size_t RowEffects::row_of(const Effect& effect) {
  const rows::Table& table = *effect.table;
  const rows::Change& change = *effect.change;
  const rows::Row& first = change.before.empty() ? change.after : change.before;
  const auto known = by_key_.find({table.name, table.key_of(first)});
  const bool is_known = known != by_key_.end() && !(change.before.empty() && table.key.empty());
  const std::size_t index = is_known ? known->second : rows_.size();
  by_key_[{table.name, table.key_of(change.latest())}] = index;
  if (is_known) {
    return index;
  }
  rows::Row masked = renaming_.masked(table, first);
  for (std::size_t i = 0; i < first.size(); ++i) {
    const std::string& declared = table.columns[i].referenced_table;
    const auto target =
        by_key_.find({declared.empty() ? renaming_.target_of(table, i) : declared, {first[i]}});
    if (target != by_key_.end() && target->second != index && masked[i] == rows::kMasked) {
      masked[i] = rows_[target->second].identity;
    }
  }
  const rows::Row key = table.key_of(masked);
  const bool has_plain_key =
      !table.key.empty() && std::ranges::none_of(key, [](const rows::Value& it) {
        return it && it->find(rows::kMasked) != std::string::npos;
      });
  std::string identity = table.name + "\n" + text_of_row(has_plain_key ? key : masked);
  while (by_identity_.contains(identity)) {
    identity += '+';
  }
  by_identity_[identity] = index;
  rows_.push_back({.identity = identity, .table = &table, .has_plain_key = has_plain_key});
  return index;
}

// Of a number counts by how much it changes, so that one wrong step does not make all later ones
// differ.
std::string RowEffects::signature_of(const Effect& effect) const {
  const rows::Change& change = *effect.change;
  if (change.after.empty()) {
    return "deleted";
  }
  const rows::Row after = renaming_.masked(*effect.table, change.after);
  if (change.before.empty()) {
    return "inserted\n" + text_of_row(after);
  }
  const rows::Row before = renaming_.masked(*effect.table, change.before);
  std::string signature;
  for (std::size_t i = 0; i < after.size(); ++i) {
    const std::optional<double> from = rows::number_in(before[i]);
    const std::optional<double> to = rows::number_in(after[i]);
    const bool is_reference = !renaming_.target_of(*effect.table, i).empty();
    if (before[i] != after[i] || (is_reference && change.before[i] != change.after[i])) {
      signature += from && to ? fmt::format("{} by {:.10g}\n", i, *to - *from)
                              : fmt::format("{} to {}\n", i, after[i].value_or("NULL"));
    }
  }
  return signature;
}

}  // namespace run_diff
