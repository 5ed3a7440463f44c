// Makes the rows of two runs comparable. What a run draws or counts as it goes has no meaning in
// another one: generated ids, times and tokens.
//
// - An id is a primary key that the database generates or that looks like a token. A reference to
//   one has a foreign key, or the name of its table, as `order_id` and `cart` do.
// - The ids of the rows that were there at the start are the same in all runs, and stay.
// - Of a time only counts whether it is NULL.
// - Within any text, the words that look like a time or a token are masked.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "properties/rows/table.h"

namespace rows {

inline constexpr const char* kMasked = "*";

using ColumnName = std::pair<std::string, std::string>;  // with its table

// A token has 12 or more letters, digits, - and _, and mixes letters with digits or both cases. A
// time has a date or hours and minutes, or is a Unix time of these years. `kept`: tokens.
std::string without_tokens(std::string_view text, const std::set<std::string>& kept = {});

class Renaming {
 public:
  // `start`: all tables, before the clients have begun.
  explicit Renaming(const Tables& start);

  // `a` and `b`: the final rows of two runs that differ only in their seed. A column of which they
  // share no new value is masked from now on. If a column has other tokens in each, so is any new
  // word of their length in it.
  void learn_from(const Tables& a, const Tables& b);
  // The same for the columns that may hold an id without saying so, if the runs have generated
  // other ids: as after a rollback, which leaves a gap in a sequence.
  void learn_of_shifted_ids(const Tables& a, const Tables& b);
  // The same without that condition, for a column with many values. It may mask too much, so it is
  // not for a verdict.
  void learn_of_likely_ids(const Tables& a, const Tables& b);
  // The columns of these that are masked by a guess that their rows do not confirm, or because the
  // ids at the start are not known.
  std::set<ColumnName> doubtful_in(const Tables& tables) const;

  // Each new id and each reference to one becomes kMasked.
  Row masked(const Table& table, const Row& row) const;
  // For each table, its rows in order. A reference becomes a hash of the row that it refers to, if
  // that is among the tables. So two results are equal if a renaming of ids makes the rows equal.
  std::vector<std::vector<Row>> canonical(const Tables& tables) const;

  // Whether the row has a key, which was there at the start.
  bool is_from_start(const Table& table, const Row& row) const;
  // The table to whose id the column refers. Empty: none.
  std::string target_of(const Table& table, std::size_t column) const;

 private:
  bool is_id(const Table& table, std::size_t column, const std::string& value) const;
  // A reference that has only the name of a table. In a row from the start it is rather an amount.
  bool is_guess(const Table& table, std::size_t column) const;
  bool was_at_start(const std::string& table, const std::string& id) const;
  bool has_form_of_drawn(const Table& table, std::size_t column, const std::string& value) const;
  void learn_of_drawn_tokens(const Table& own, const Table& other, std::size_t column);
  void learn_of_ids(const Tables& a, const Tables& b, std::size_t fewest_values);
  std::set<std::string> new_ids(const Tables& tables) const;
  std::multiset<std::string> new_values(const Table& table, std::size_t column) const;

  std::map<std::string, std::set<Row>> start_keys_;  // by table
  std::map<ColumnName, std::set<std::string>> start_values_;
  std::set<std::string> start_tokens_;
  std::set<std::string> unread_;  // tables whose rows at the start are not known
  std::map<std::string, std::string> with_generated_ids_;  // tables, by the stem of their name
  std::map<std::string, std::string> id_columns_;          // of those
  std::set<ColumnName> learned_;
  std::set<std::pair<ColumnName, std::size_t>> drawn_lengths_;  // of tokens that a seed decides
};

}  // namespace rows
