#include "properties/rows/difference.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

namespace rows {
namespace {

using RowCounts = std::map<Row, std::size_t>;

bool lies_among(const Value& own, const std::set<Value>& others) {
  const std::optional<double> number = number_in(own);
  const auto is_on_side = [&](auto comes_first) {
    return std::ranges::any_of(others, [&](const Value& other) {
      const std::optional<double> theirs = number_in(other);
      return number && theirs && comes_first(*theirs, *number);
    });
  };
  return others.contains(own) || (is_on_side(std::less()) && is_on_side(std::greater()));
}

// Those in which alone a row of one run differs from that of another, by being NULL there.
std::set<std::size_t> optional_columns(const Renaming& renaming, std::size_t table,
                                       const std::vector<Tables>& runs) {
  std::vector<std::set<Row>> rows;
  for (const Tables& run : runs) {
    std::set<Row>& own = rows.emplace_back();
    for (const Row& row : run[table].rows) {
      own.insert(renaming.masked(run[table], row));
    }
  }
  std::set<std::size_t> columns;
  for (const std::set<Row>& own : rows) {
    for (const Row& row : own) {
      for (std::size_t i = 0; i < row.size(); ++i) {
        const auto has_it_empty = [&](const std::set<Row>& other) {
          if (other.contains(row)) {
            return false;
          }
          Row empty = row;
          empty[i].reset();
          return other.contains(empty) && !own.contains(empty);
        };
        if (row[i] && std::ranges::any_of(rows, has_it_empty)) {
          columns.insert(i);
        }
      }
    }
  }
  return columns;
}

void clear_column(Table& table, std::size_t column) {
  for (Row& row : table.rows) {
    row[column].reset();
  }
}

// One table in all runs.
class TableComparison {
 public:
  TableComparison(const Renaming& renaming, std::size_t index, const Tables& own,
                  const std::vector<Tables>& others)
      : renaming_(renaming), index_(index), own_(own[index]) {
    for (const Tables& other : others) {
      others_.push_back(&other[index]);
      counts_.push_back(counts_of(other[index]));
    }
  }

  void add_to(std::vector<Anomaly>& found) const {
    std::set<Value> sizes;
    for (const Table* const other : others_) {
      sizes.insert(std::to_string(other->rows.size()));
    }
    if (!lies_among(std::to_string(own_.rows.size()), sizes)) {
      found.push_back({.kind = Anomaly::Kind::other_count,
                       .table = index_,
                       .others = {sizes.begin(), sizes.end()}});
    }
    add_changed_rows(found);
    add_new_rows(found);
  }

 private:
  // Of the rows that the run has added.
  RowCounts counts_of(const Table& table) const {
    RowCounts counts;
    for (const Row& row : table.rows) {
      if (!renaming_.is_from_start(table, row)) {
        ++counts[renaming_.masked(table, row)];
      }
    }
    return counts;
  }

  std::pair<std::size_t, std::size_t> range_of(const Row& masked) const {
    std::set<std::size_t> counts;
    for (const RowCounts& other : counts_) {
      const auto found = other.find(masked);
      counts.insert(found == other.end() ? 0 : found->second);
    }
    return {*counts.begin(), *counts.rbegin()};
  }

  void add_changed_rows(std::vector<Anomaly>& found) const {
    std::map<Row, std::vector<Row>> theirs;  // by key
    for (const Table* const other : others_) {
      for (const Row& row : other->rows) {
        if (renaming_.is_from_start(*other, row)) {
          theirs[other->key_of(row)].push_back(renaming_.masked(*other, row));
        }
      }
    }
    for (const Row& row : own_.rows) {
      const auto versions = theirs.find(own_.key_of(row));
      if (!renaming_.is_from_start(own_, row)) {
        continue;
      }
      if (versions == theirs.end()) {
        found.push_back({.kind = Anomaly::Kind::extra_row, .table = index_, .row = row});
        continue;
      }
      const Row masked = renaming_.masked(own_, row);
      for (std::size_t i = 0; i < row.size(); ++i) {
        std::set<Value> values;
        for (const Row& version : versions->second) {
          values.insert(version[i]);
        }
        if (!lies_among(masked[i], values)) {
          found.push_back({.kind = Anomaly::Kind::other_value,
                           .table = index_,
                           .row = row,
                           .column = i,
                           .others = {values.begin(), values.end()}});
        }
      }
      theirs.erase(versions);
    }
    for (const auto& [key, versions] : theirs) {
      if (versions.size() == others_.size()) {
        found.push_back(
            {.kind = Anomaly::Kind::missing_row, .table = index_, .row = versions.front()});
      }
    }
  }

  void add_new_rows(std::vector<Anomaly>& found) const {
    const RowCounts counts = counts_of(own_);
    std::vector<Row> missing;
    for (const auto& [row, count] : counts_.front()) {
      const auto own = counts.find(row);
      if ((own == counts.end() ? 0 : own->second) < range_of(row).first) {
        missing.push_back(row);
      }
    }
    RowCounts seen;
    for (const Row& row : own_.rows) {
      const Row masked = renaming_.masked(own_, row);
      if (!renaming_.is_from_start(own_, row) && ++seen[masked] > range_of(masked).second) {
        Anomaly& extra = found.emplace_back(
            Anomaly{.kind = Anomaly::Kind::extra_row, .table = index_, .row = row});
        const Row similar = take_most_similar(masked, missing);
        if (const auto [own, other] = std::ranges::mismatch(masked, similar);
            other != similar.end()) {
          extra.column = static_cast<std::size_t>(own - masked.begin());
          extra.others = {*other};
        }
      }
    }
    for (Row& row : missing) {
      found.push_back({.kind = Anomaly::Kind::missing_row, .table = index_, .row = std::move(row)});
    }
  }

  // Empty: none has most of its values.
  static Row take_most_similar(const Row& masked, std::vector<Row>& rows) {
    const auto equal_values = [&](const Row& other) {
      std::size_t count = 0;
      for (std::size_t i = 0; i < masked.size(); ++i) {
        count += masked[i] == other[i] ? 1 : 0;
      }
      return count;
    };
    const auto best = std::ranges::max_element(rows, {}, equal_values);
    if (best == rows.end() || 2 * equal_values(*best) < masked.size()) {
      return {};
    }
    Row row = std::move(*best);
    rows.erase(best);
    return row;
  }

  const Renaming& renaming_;
  const std::size_t index_;
  const Table& own_;
  std::vector<const Table*> others_;
  std::vector<RowCounts> counts_;  // of the others
};

}  // namespace

std::size_t distance(const Renaming& renaming, const Tables& a, const Tables& b) {
  const std::vector<std::vector<Row>> ours = renaming.canonical(a);
  const std::vector<std::vector<Row>> theirs = renaming.canonical(b);
  std::vector<Row> differing;
  for (std::size_t i = 0; i < ours.size(); ++i) {
    std::ranges::set_symmetric_difference(ours[i], theirs.at(i), std::back_inserter(differing));
  }
  return differing.size();
}

bool have_same_columns(const Renaming& renaming, const Tables& a, const Tables& b,
                       bool only_numbers) {
  const auto columns_of = [&](const Table& table) {
    std::vector<std::multiset<Value>> columns(table.columns.size());
    for (const Row& row : table.rows) {
      const Row masked = renaming.masked(table, row);
      for (std::size_t i = 0; i < masked.size(); ++i) {
        columns[i].insert(!only_numbers || number_in(masked[i]) ? masked[i] : Value());
      }
    }
    return columns;
  };
  return std::ranges::equal(a, b, {}, columns_of, columns_of);
}

std::vector<Anomaly> anomalies(const Renaming& renaming, Tables own, std::vector<Tables> others) {
  std::vector<Anomaly> found;
  for (std::size_t i = 0; i < own.size() && !others.empty(); ++i) {
    for (const std::size_t column : optional_columns(renaming, i, others)) {
      clear_column(own[i], column);
      for (Tables& other : others) {
        clear_column(other[i], column);
      }
    }
    TableComparison(renaming, i, own, others).add_to(found);
  }
  std::ranges::stable_sort(found, {}, &Anomaly::kind);
  return found;
}

}  // namespace rows
