#include "traces/explain/row_words.h"

#include <algorithm>
#include <map>

#include "properties/rows/clients.h"
#include "system/text/text.h"
#include "traces/explain/outside_writes.h"
#include "traces/explain/short_text.h"

namespace run_diff {
namespace {

// Names each column that differs; one of times or tokens only if one value is NULL. `is_one_run`:
// `b` is what has become of `a`.
std::string columns_in_words(const RowComparison& rows, const rows::Table& table,
                             const rows::Row& a, const rows::Row& b, bool is_one_run) {
  const char* const form = is_one_run ? "{} {} → {}" : "{} is {} instead of {}";
  const rows::Row masked_a = rows.renaming.masked(table, a);
  const rows::Row masked_b = rows.renaming.masked(table, b);
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < std::min(a.size(), b.size()); ++i) {
    const bool is_reference = is_one_run && !rows.renaming.target_of(table, i).empty();
    if (masked_a[i] != masked_b[i] || (is_reference && a[i] != b[i])) {
      const auto [one, other] = rows::differing_words(a[i], b[i], rows.clean);
      parts.push_back(fmt::format(fmt::runtime(form), rows.clean(table.columns[i].name),
                                  with_short_times(one), with_short_times(other)));
    }
  }
  return fmt::format("{}", fmt::join(parts, ", "));
}

std::string effect_in_words(const RowComparison& rows, const Effect& effect) {
  const rows::Change& change = *effect.change;
  const std::string name = name_of_row(*effect.table, change.latest(), rows.clean);
  if (change.before.empty() || change.after.empty()) {
    return name + (change.after.empty() ? " is deleted" : " is inserted");
  }
  const std::string columns =
      columns_in_words(rows, *effect.table, change.before, change.after, true);
  return name + (columns.empty() ? " changes" : ": " + columns);
}

// Of a row that only one run has.
std::string content_in_words(const RowComparison& rows, const rows::Table& table,
                             const rows::Row& row) {
  constexpr std::size_t kContent_bytes = 60;
  const rows::Row masked = rows.renaming.masked(table, row);
  std::string words;
  for (std::size_t i = 0; i < row.size() && words.size() < kContent_bytes; ++i) {
    const bool is_reference = !rows.renaming.target_of(table, i).empty();
    if (row[i] && std::ranges::count(table.key, i) == 0 &&
        (is_reference || masked[i] != rows::kMasked)) {
      words += fmt::format("{}{} {}", words.empty() ? "" : ", ", rows.clean(table.columns[i].name),
                           rows::value_words(row[i], rows.clean));
    }
  }
  return words.empty() ? "" : " (" + words + ")";
}

std::string wrong_row_in_words(const RowComparison& rows, const WrongRow& wrong) {
  const RowEffects& effects = wrong.own != nullptr || !rows.passing ? rows.failing : *rows.passing;
  const RowLife& life = wrong.own != nullptr ? *wrong.own : *wrong.other;
  const rows::Table& table = *life.table;
  const rows::Row& latest = effects.all()[life.effects.back()].change->latest();
  const rows::Row& at_start = effects.all()[life.effects.front()].change->before;
  const std::string name = name_of_row(table, latest, rows.clean);
  const std::string whole = name + content_in_words(rows, table, latest);
  if (!rows.passing) {
    return whole;
  }
  const rows::Row& own = wrong.own != nullptr ? rows.failing.final_row(*wrong.own) : at_start;
  const rows::Row& other =
      wrong.other != nullptr ? rows.passing->final_row(*wrong.other) : at_start;
  if (!wrong.ends_differently) {
    return name + (own.empty() ? " is inserted and deleted in only one run"
                               : " ends alike, after other writes");
  }
  if (own.empty() || other.empty()) {
    return whole + (other.empty() ? " is only in the failing run" : " is only in the passing run");
  }
  return name + ": " + columns_in_words(rows, table, own, other, false);
}

// The statement then says all.
bool only_fills_nulls(const rows::Change& change) {
  return std::ranges::equal(
      change.before, change.after,
      [](const rows::Value& a, const rows::Value& b) { return !a || a == b; });
}

std::string kind_of_write(const RowComparison& rows, const Effect& effect) {
  const rows::Change& change = *effect.change;
  const char* const verb = change.before.empty()  ? "INSERT"
                           : change.after.empty() ? "DELETE"
                                                  : "UPDATE";
  return effect.table->name == rows::kRedisTable
             ? "key " + rows::without_tokens(rows::value_words(change.latest().at(1), rows.clean))
             : fmt::format("{} {}", verb, rows.clean(effect.table->name));
}

std::string counts_in_words(const std::map<std::string, std::size_t>& counts) {
  std::vector<std::string> parts;
  parts.reserve(counts.size());
  for (const auto& [kind, count] : counts) {
    parts.push_back(count == 1 ? kind : fmt::format("{} ×{}", kind, count));
  }
  return fmt::format("{}", fmt::join(parts, ", "));
}

}  // namespace

// Of the rows that the check does not name, those come first that the chosen calls have written,
// and of those the ones that end differently.
std::vector<std::string> wrong_rows_in_words(const RowComparison& rows, const CallGroup& cause) {
  constexpr std::size_t kMostRows = 3;
  const auto is_of_cause = [&](const WrongRow& row) {
    const auto has_made = [&](const RowEffects& effects, const std::vector<std::size_t>& own,
                              bool is_missing) {
      return std::ranges::any_of(own, [&](std::size_t effect) {
        return std::ranges::any_of(cause.calls, [&](const RankedCall& it) {
          return it.is_missing == is_missing && it.call == effects.all()[effect].call;
        });
      });
    };
    return has_made(rows.failing, row.added, false) ||
           (rows.passing && has_made(*rows.passing, row.missing, true));
  };
  std::vector<WrongRow> ranked = rows.wrong_rows;
  std::ranges::stable_sort(ranked, {}, [&](const WrongRow& it) {
    return std::tuple(!it.ends_differently, !it.is_named, !it.is_checked, !is_of_cause(it));
  });
  std::vector<std::string> lines;
  std::set<std::string> tables;
  for (const WrongRow& wrong : ranked) {
    const RowLife& life = wrong.own != nullptr ? *wrong.own : *wrong.other;
    const bool is_worth_it = lines.empty() || wrong.is_named ||
                             (wrong.ends_differently && (wrong.is_checked || is_of_cause(wrong)));
    if (lines.size() < kMostRows && is_worth_it &&
        (tables.insert(life.table->name).second || wrong.is_named)) {
      lines.push_back(wrong_row_in_words(rows, wrong));
    }
  }
  return lines;
}

std::string effects_in_words(const RowComparison& rows, std::size_t call) {
  constexpr std::size_t kMostEffects = 2;
  std::vector<std::string> parts;
  for (const Effect& effect : rows.failing.all()) {
    const bool is_update = !effect.change->before.empty() && !effect.change->after.empty();
    if (effect.call == call && rows.compared.failing.calls[call].is_to_database() &&
        !effect.signature.empty() && rows.wrong_row_of(effect) != nullptr &&
        (effect.is_indirect || (is_update && !only_fills_nulls(*effect.change))) &&
        parts.size() < kMostEffects) {
      parts.push_back((effect.is_indirect ? "with it, " : "") + effect_in_words(rows, effect));
    }
  }
  return fmt::format("{}", fmt::join(parts, "; "));
}

Timeline::Row row_of_effect(const RowComparison& rows, std::size_t effect) {
  const Effect& it = rows.failing.all()[effect];
  const Run& run = rows.compared.failing;
  const WrongRow* const wrong = rows.wrong_row_of(it);
  Timeline::Row row;
  row.at_us = it.change->at_us;
  row.kind = "table";
  row.who = "commit";
  row.what = effect_in_words(rows, it) +
             (it.change->before.empty() ? content_in_words(rows, *it.table, it.change->after) : "");
  if (wrong != nullptr && std::ranges::count(wrong->added, effect) > 0) {
    row.mark = Timeline::Mark::added;
  }
  if (it.call == story::kNobody) {
    row.who = "row";
    row.more = "by no call that was seen";
  } else {
    row.request = std::to_string(run.group_of(it.call));
    row.is_nested = true;
  }
  return row;
}

std::string other_writes_in_words(const RowComparison& rows, const CallGroup& chosen) {
  const auto is_chosen = [&](std::size_t call, bool is_missing) {
    return std::ranges::any_of(chosen.calls, [&](const RankedCall& it) {
      return it.call == call && it.is_missing == is_missing;
    });
  };
  std::map<std::string, std::size_t> added;
  std::map<std::string, std::size_t> missing;
  for (const WrongRow& row : rows.wrong_rows) {
    for (const std::size_t index : row.added) {
      const Effect& effect = rows.failing.all()[index];
      const bool is_shown = std::ranges::count(chosen.effects, index) > 0 ||
                            (is_chosen(effect.call, false) &&
                             rows.compared.failing.calls[effect.call].is_to_database());
      if (!is_shown) {
        ++added[kind_of_write(rows, effect)];
      }
    }
    for (const std::size_t index : rows.passing ? row.missing : std::vector<std::size_t>()) {
      if (rows.passing && !is_chosen(rows.passing->all()[index].call, true)) {
        ++missing[kind_of_write(rows, rows.passing->all()[index])];
      }
    }
  }
  const OutsideWrites outside = outside_writes(rows.compared);
  for (const std::size_t call : outside.added) {
    if (!is_chosen(call, false)) {
      ++added[rows.compared.failing.calls[call].operation];
    }
  }
  for (const std::size_t call : outside.missing) {
    if (rows.compared.passing && !is_chosen(call, true)) {
      ++missing[rows.compared.passing->calls[call].operation];
    }
  }
  std::vector<std::string> sentences;
  if (!added.empty()) {
    sentences.push_back("Also only in the failing run: " + counts_in_words(added) + ".");
  }
  if (!missing.empty()) {
    sentences.push_back("Also only in the passing run: " + counts_in_words(missing) + ".");
  }
  return fmt::format("{}", fmt::join(sentences, " "));
}

}  // namespace run_diff
