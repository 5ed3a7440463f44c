#include "traces/explain/row_comparison.h"

#include <algorithm>
#include <tuple>

#include "properties/rows/clients.h"
#include "simnet/calls/bytes.h"
#include "system/text/plain_text.h"
#include "system/text/redactor.h"

namespace run_diff {
namespace {

rows::Clean cleaner_of(const story::Story& story) {
  return [redactor = story.redactor](const std::string& text) {
    return redactor ? redactor->redacted(traces::plain_text(redactor->redacted(text)))
                    : traces::plain_text(text);
  };
}

rows::Renaming renaming_of(const Histories& histories) {
  rows::Renaming renaming(histories.failing.start);
  if (histories.passing) {
    renaming.learn_of_likely_ids(histories.failing.end, histories.passing->end);
  }
  return renaming;
}

// Beside a database of SQL, a key with a token in its name is a session or a cached page. Those
// differ between any two runs.
bool is_cached(const WrongRow& row, const rows::Tables& tables) {
  const RowLife& life = row.own != nullptr ? *row.own : *row.other;
  return life.table->name == rows::kRedisTable && !row.is_checked && !life.has_plain_key &&
         std::ranges::count(tables, rows::kRedisTable, &rows::Table::name) < std::ssize(tables);
}

}  // namespace

RowComparison::RowComparison(const Comparison& comparison, const Histories& histories)
    : compared(comparison),
      clean(cleaner_of(comparison.failing.story)),
      renaming(renaming_of(histories)),
      failing(comparison.failing, histories.failing, renaming),
      subject_(histories.subject) {
  if (histories.passing && comparison.passing) {
    passing.emplace(*comparison.passing, *histories.passing, renaming);
  }
  for (const RowLife& own : failing.rows()) {
    wrong_rows.push_back(compare(&own, passing ? passing->find(own.identity) : nullptr));
  }
  for (const RowLife& other : passing ? std::span(passing->rows()) : std::span<const RowLife>()) {
    if (failing.find(other.identity) == nullptr) {
      wrong_rows.push_back(compare(nullptr, &other));
    }
  }
  std::erase_if(wrong_rows, [&](const WrongRow& it) {
    return passing
               ? (it.added.empty() && it.missing.empty()) || is_cached(it, histories.failing.start)
               : !it.is_named;
  });
  std::ranges::stable_sort(wrong_rows, {}, [](const WrongRow& it) {
    return std::tuple(!it.is_named, !it.is_checked, it.parts_at_us, !it.ends_differently);
  });
}

// A row of a query names a row of a table if they agree in a column that tells rows apart.
bool RowComparison::is_named(const rows::Table& table, const rows::Row& row) const {
  const std::string stem = stem_of(table.name);
  const std::string id = table.key.size() == 1 ? row[table.key.front()].value_or("") : "";
  const auto agrees = [&](const rows::Subject::Item& item) {
    std::size_t shared = 0;
    for (const auto& [column, value] : item.values) {
      const std::size_t own = table.column(column);
      if (own < row.size() && value != rows::kMasked) {
        if (rows::value_words(row[own], clean) != value) {
          return false;
        }
        ++shared;
      } else if ((stem_of(column) == stem && value == id) ||
                 (value.find_first_not_of("0123456789.-") != std::string::npos &&
                  std::ranges::count(row, value) > 0)) {
        ++shared;
      }
    }
    return item.table.empty() ? shared > 0 && 2 * shared >= item.values.size()
                              : item.table == table.name;
  };
  return std::ranges::any_of(subject_.rows, agrees) ||
         (subject_.rows.empty() && !id.empty() &&
          (compared.named.contains(id) || compared.named.contains(stem + " " + id)));
}

// Of equal effects, the one that is left over is that of a call which the other run lacks, or else
// the latest.
void RowComparison::match_effects(WrongRow& row) const {
  const story::Time_us until_us = compared.violation.at_us;
  if (row.own != nullptr) {
    row.added = row.own->effects;
  }
  if (row.other != nullptr) {
    row.missing = row.other->effects;
  }
  for (const bool needs_partner : {true, false}) {
    std::erase_if(row.added, [&](std::size_t index) {
      const Effect& own = failing.all()[index];
      const auto same = std::ranges::find_if(row.missing, [&](std::size_t other) {
        const Effect& theirs = passing->all()[other];
        return theirs.signature == own.signature &&
               (!needs_partner || (own.call != story::kNobody &&
                                   compared.alignment.partners[own.call] == theirs.call));
      });
      if (same != row.missing.end()) {
        row.missing.erase(same);
        return true;
      }
      return own.signature.empty() || (!needs_partner && own.change->at_us > until_us);
    });
  }
  std::erase_if(row.missing, [&](std::size_t index) {
    const Effect& theirs = passing->all()[index];
    return theirs.signature.empty() || theirs.change->at_us > until_us;
  });
}

WrongRow RowComparison::compare(const RowLife* own, const RowLife* other) const {
  WrongRow row{.own = own, .other = other, .parts_at_us = INT64_MAX};
  const RowEffects& effects = own != nullptr || !passing ? failing : *passing;
  const RowLife& life = own != nullptr ? *own : *other;
  const rows::Table& table = *life.table;
  row.is_checked =
      std::ranges::count(subject_.tables, calls::lower_case(table.name), calls::lower_case) > 0;
  row.is_named = own != nullptr && (row.is_checked || subject_.tables.empty()) &&
                 is_named(table, effects.all()[life.effects.back()].change->latest());
  if (!passing) {
    row.parts_at_us = effects.all()[life.effects.back()].change->at_us;
    return row;
  }
  match_effects(row);
  for (const std::size_t index : row.added) {
    row.parts_at_us = std::min(row.parts_at_us, failing.all()[index].change->at_us);
  }
  for (const std::size_t index : row.missing) {
    row.parts_at_us = std::min(row.parts_at_us, passing->all()[index].change->at_us);
  }
  // A row that one run has not changed is there as it was at the start.
  const rows::Row& at_start = effects.all()[life.effects.front()].change->before;
  const auto masked = [&](const rows::Row& it) {
    return it.empty() ? it : renaming.masked(table, it);
  };
  row.ends_differently = masked(own != nullptr ? failing.final_row(*own) : at_start) !=
                         masked(other != nullptr ? passing->final_row(*other) : at_start);
  return row;
}

const WrongRow* RowComparison::wrong_row_of(const Effect& effect) const {
  const auto found = std::ranges::find(wrong_rows, &failing.rows()[effect.row], &WrongRow::own);
  return found == wrong_rows.end() ? nullptr : &*found;
}

}  // namespace run_diff
