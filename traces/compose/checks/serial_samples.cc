#include "traces/compose/checks/serial_samples.h"

#include <algorithm>
#include <utility>

#include "traces/compose/checks/reader.h"

namespace compose {
namespace {

// The balances are rows from the start, so that a sum between two others is no anomaly.
void add_missing_balances(const std::vector<rows::Tables*>& all, rows::Tables& start) {
  rows::Table zeros = all.front()->back();
  zeros.rows.clear();
  std::set<rows::Value> currencies;
  for (const rows::Tables* const tables : all) {
    for (const rows::Row& row : tables->back().rows) {
      currencies.insert(row.front());
    }
  }
  for (const rows::Value& currency : currencies) {
    zeros.rows.push_back({currency, "0"});
    for (rows::Tables* const tables : all) {
      std::vector<rows::Row>& known = tables->back().rows;
      if (std::ranges::none_of(known, [&](const rows::Row& it) { return it[0] == currency; })) {
        known.push_back(zeros.rows.back());
      }
    }
  }
  start.push_back(std::move(zeros));
}

// A query of a single table gets the ids, times and keys of that.
void describe_results(const std::vector<RowQuery>& queries, rows::Tables& own,
                      rows::Tables& start) {
  for (std::size_t i = 0; i < queries.size(); ++i) {
    const std::set<std::string> names = tables_of(queries[i]);
    const rows::Table* const source =
        queries[i].sql.empty() || names.size() != 1 ? nullptr : find_table(start, *names.begin());
    if (source != nullptr) {
      describe_by(*source, own[i]);
      start.push_back(projection_of(*source, own[i]));
    }
  }
}

}  // namespace

SerialSamples::SerialSamples(const std::vector<RowQuery>& queries, rows::Tables own,
                             SerialRun first)
    : own_(std::move(own)), start_(std::move(first.start)) {
  describe_results(queries, own_, start_);
  samples_.push_back(described(std::move(first.tables)));
}

bool SerialSamples::is_first_plainly_equal() {
  const rows::Renaming renaming(start_);
  ignored_ = renaming.doubtful_in(own_);
  return distance(renaming, own_, samples_.front()) == 0;
}

void SerialSamples::learn_from_other_seed(rows::Tables rows) {
  other_seed_ = described(std::move(rows));
}

std::size_t SerialSamples::distance_to_first() { return distance_to(samples_.front()); }

std::size_t SerialSamples::distance_to(rows::Tables serial) {
  serial = described(std::move(serial));
  const rows::Renaming renaming = renaming_for(start_, std::span(&serial, 1));
  ignored_ = renaming.doubtful_in(own_);
  return distance(renaming, own_, serial);
}

std::size_t SerialSamples::add(rows::Tables sample) {
  return distance_to(samples_.emplace_back(described(std::move(sample))));
}

bool SerialSamples::only_adds_records_to(rows::Tables without) const {
  using enum rows::Anomaly::Kind;
  without = described(std::move(without));
  const auto anomalies_against = [this](std::vector<rows::Tables> others) {
    const Comparison all = comparison_with(std::move(others));
    return anomalies(all.renaming, all.own, all.others);
  };
  std::vector<rows::Tables> with_samples = samples_;
  with_samples.push_back(without);
  return std::ranges::all_of(anomalies_against({without}),
                             [](const rows::Anomaly& it) {
                               return (it.kind == extra_row && it.others.empty()) ||
                                      it.kind == other_count;
                             }) &&
         std::ranges::count(anomalies_against(std::move(with_samples)), other_count,
                            &rows::Anomaly::kind) == 0;
}

// With the kinds of columns and the keys of the judged run.
rows::Tables SerialSamples::described(rows::Tables serial) const {
  for (std::size_t i = 0; i < serial.size(); ++i) {
    serial[i].columns = own_[i].columns;
    serial[i].key = own_[i].key;
  }
  return serial;
}

rows::Renaming SerialSamples::renaming_for(const rows::Tables& start,
                                           std::span<const rows::Tables> samples) const {
  rows::Renaming renaming(start);
  renaming.learn_from(samples_.front(), other_seed_);
  for (const rows::Tables& sample : samples) {
    renaming.learn_of_shifted_ids(own_, sample);
  }
  return renaming;
}

SerialSamples::Comparison SerialSamples::comparison_with(std::vector<rows::Tables> others) const {
  rows::Tables own = own_;
  std::vector<rows::Tables*> all{&own};
  for (rows::Tables& other : others) {
    all.push_back(&other);
  }
  rows::Tables start = start_;
  add_missing_balances(all, start);
  rows::Renaming renaming = renaming_for(start, others);
  return {.own = std::move(own), .others = std::move(others), .renaming = std::move(renaming)};
}

}  // namespace compose
