#include "properties/rows/renaming.h"

#include <algorithm>
#include <cctype>

#include "simnet/calls/bytes.h"
#include "simnet/digest.h"

namespace rows {
namespace {

constexpr std::string_view kDigits = "0123456789";

bool is_digit(unsigned char c) { return std::isdigit(c) != 0; }
bool is_of_token(unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; }

bool is_token(std::string_view word) {
  constexpr std::size_t kShortestToken = 12;
  constexpr std::size_t kShortestTimestamp = 10;
  constexpr std::ptrdiff_t kCapitalsOfName = 3;
  const auto count = [&](int (*is_of_kind)(int)) {
    return std::ranges::count_if(word, [&](unsigned char c) { return is_of_kind(c) != 0; });
  };
  if (std::ranges::all_of(word, is_digit)) {  // in seconds, ms, us or ns, from 2023 to 2036
    return word.size() >= kShortestTimestamp && word.size() % 3 == 1 &&
           word.size() < 2 * kShortestTimestamp && word.substr(0, 2) >= "17" &&
           word.substr(0, 2) <= "20";
  }
  return word.size() >= kShortestToken &&
         (count(::isdigit) > 1 || (count(::islower) > 0 && count(::isupper) > kCapitalsOfName));
}

bool is_number(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789-.") == std::string_view::npos;
}

// A code has six digits or more, and a random fraction many decimals. A DECIMAL pads with zeros.
bool looks_like_amount(std::string_view number) {
  constexpr std::size_t kLongestWhole = 5;
  constexpr std::size_t kMostDecimals = 2;
  const std::size_t point = number.find('.');
  return number.size() <= kLongestWhole ||
         (point != std::string_view::npos && number.find_last_not_of('0') <= point + kMostDecimals);
}

// The length of the time with which the text begins. 0: it does not.
std::size_t length_of_time(std::string_view text) {
  const auto begins_with = [&](std::string_view form) {
    return std::ranges::equal(form, text.substr(0, form.size()), [](char wanted, char c) {
      return wanted == '0' ? is_digit(c) : c == wanted;
    });
  };
  if (begins_with("0000-00-00") || begins_with("00:00:00")) {
    return std::min(text.find_first_not_of("0123456789-:.+TZ"), text.size());
  }
  const std::size_t digits = std::min(text.find_first_not_of(kDigits), text.size());
  return digits > 0 && is_token(text.substr(0, digits)) && text.substr(digits).starts_with('.')
             ? std::min(text.find_first_not_of(kDigits, digits + 1), text.size())
             : 0;
}

// "order" for "orders", "shop_order", "order_id" and "orderId".
std::string stem_of_name(std::string_view name) {
  std::string stem = calls::lower_case(name);
  if (stem.size() > 2 && stem.ends_with("id")) {
    stem.resize(stem.size() - (stem.ends_with("_id") ? 3 : 2));
  }
  stem.erase(0, stem.find_last_of("_.") + 1);
  return stem.substr(0, stem.size() - (stem.ends_with('s') ? 1 : 0));
}

bool has_number_of(const std::set<std::string>& ids, std::string_view text) {
  while (!text.empty()) {
    text.remove_prefix(std::min(text.find_first_of("123456789"), text.size()));
    const std::string_view number = text.substr(0, text.find_first_not_of(kDigits));
    if (ids.contains(std::string(number))) {
      return true;
    }
    text.remove_prefix(number.size());
  }
  return false;
}

std::string hash_of_row(const Row& row) {
  std::string text;
  for (const Value& value : row) {
    text.append(value ? "=" : "").append(value.value_or("")).push_back('\0');
  }
  return std::to_string(simnet::hash_bytes(text));
}

// `table` may be null.
std::set<Row> keys_of(const Table* table) {
  std::set<Row> keys;
  for (std::size_t i = 0; table != nullptr && i < table->rows.size(); ++i) {
    keys.insert(table->key_of(table->rows[i]));
  }
  return keys;
}

template <class Work>
void for_each_shared_column(const Tables& a, const Tables& b, const Work& work) {
  for (const Table& own : a) {
    const Table* const other = find_table(b, own.name);
    for (std::size_t i = 0;
         other != nullptr && other->columns == own.columns && i < own.columns.size(); ++i) {
      work(own, *other, i);
    }
  }
}

}  // namespace

std::string without_tokens(std::string_view text, const std::set<std::string>& kept) {
  std::string result;
  while (!text.empty()) {
    const std::size_t time = length_of_time(text);
    const std::string word(text.begin(), std::ranges::find_if_not(text, is_of_token));
    if (word.empty()) {
      result += text.front();
    } else {
      const bool is_fraction = result.ends_with('.') && std::ranges::all_of(word, is_digit);
      result +=
          time > 0 || (is_token(word) && !is_fraction && !kept.contains(word)) ? kMasked : word;
    }
    text.remove_prefix(time > 0 ? time : std::max<std::size_t>(word.size(), 1));
  }
  return result;
}

Renaming::Renaming(const Tables& start) {
  for (const Table& table : start) {
    if (table.is_incomplete) {
      unread_.insert(table.name);
    }
    if (table.key.size() == 1 && table.columns[table.key.front()].is_generated) {
      with_generated_ids_.emplace(stem_of_name(table.name), table.name);
      id_columns_[table.name] = table.columns[table.key.front()].name;
    }
    for (const Row& row : table.rows) {
      start_keys_[table.name].insert(table.key_of(row));
      for (std::size_t i = 0; i < row.size(); ++i) {
        const std::string value = row[i].value_or("");
        start_values_[{table.name, table.columns[i].name}].insert(value);
        if (is_token(value)) {
          start_tokens_.insert(value);
        }
      }
    }
  }
}

bool Renaming::was_at_start(const std::string& table, const std::string& id) const {
  const auto keys = start_keys_.find(table);
  return keys != start_keys_.end() && keys->second.contains({id});
}

bool Renaming::is_from_start(const Table& table, const Row& row) const {
  const auto keys = start_keys_.find(table.name);
  return !table.key.empty() && keys != start_keys_.end() &&
         keys->second.contains(table.key_of(row));
}

bool Renaming::is_id(const Table& table, std::size_t column, const std::string& value) const {
  constexpr std::size_t kLongestPlainKey = 14;  // in digits; a longer one is drawn
  const bool is_key = table.key == std::vector{column};
  return table.columns[column].is_generated ||
         (is_key && (is_token(value) ||
                     (value.size() > kLongestPlainKey && std::ranges::all_of(value, is_digit))));
}

std::string Renaming::target_of(const Table& table, std::size_t column) const {
  const Column& own = table.columns[column];
  if (!own.referenced_table.empty()) {
    const auto id = id_columns_.find(own.referenced_table);
    return id != id_columns_.end() && id->second == own.referenced_column ? id->first : "";
  }
  const auto named = with_generated_ids_.find(stem_of_name(own.name));
  // "seats" is a count, and no reference.
  return own.is_generated || own.name.ends_with('s') || named == with_generated_ids_.end()
             ? ""
             : named->second;
}

bool Renaming::is_guess(const Table& table, std::size_t column) const {
  const Column& own = table.columns[column];
  return own.referenced_table.empty() && !calls::lower_case(own.name).ends_with("id") &&
         !target_of(table, column).empty();
}

std::set<ColumnName> Renaming::doubtful_in(const Tables& tables) const {
  std::set<ColumnName> columns = learned_;
  for (const Table& table : tables) {
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
      const std::string target = target_of(table, i);
      if (!is_guess(table, i) && !unread_.contains(target)) {
        continue;
      }
      const std::set<Row> keys = keys_of(find_table(tables, target));
      const auto is_unconfirmed = [&](const Row& row) {
        return !is_from_start(table, row) && masked(table, row)[i] == kMasked &&
               !keys.contains({row[i]});
      };
      if (std::ranges::any_of(table.rows, is_unconfirmed)) {
        columns.emplace(table.name, table.columns[i].name);
      }
    }
  }
  return columns;
}

// Some of the codes that a program draws happen to look like a word.
bool Renaming::has_form_of_drawn(const Table& table, std::size_t column,
                                 const std::string& value) const {
  if (drawn_lengths_.empty()) {
    return false;
  }
  const ColumnName name{table.name, table.columns[column].name};
  const auto old = start_values_.find(name);
  return drawn_lengths_.contains({name, value.size()}) && std::ranges::all_of(value, is_of_token) &&
         (old == start_values_.end() || !old->second.contains(value));
}

void Renaming::learn_of_drawn_tokens(const Table& own, const Table& other, std::size_t column) {
  std::set<Value> theirs;
  for (const Row& row : other.rows) {
    theirs.insert(row[column]);
  }
  for (const Row& row : own.rows) {
    const std::string value = row[column].value_or("");
    if (std::ranges::all_of(value, is_of_token) && !std::ranges::all_of(value, is_digit) &&
        is_token(value) && !theirs.contains(value)) {
      drawn_lengths_.insert({{own.name, own.columns[column].name}, value.size()});
    }
  }
}

Row Renaming::masked(const Table& table, const Row& row) const {
  Row result = row;
  const bool is_old = is_from_start(table, row);
  for (std::size_t i = 0; i < row.size(); ++i) {
    const Value& value = row[i];
    if (!value) {
      continue;
    }
    const std::string target = is_old && is_guess(table, i) ? "" : target_of(table, i);
    const bool is_integer = std::ranges::all_of(*value, is_digit);
    const bool is_new_id = target.empty()
                               ? is_id(table, i, *value) && !is_old
                               : (is_integer || is_token(*value)) && !was_at_start(target, *value);
    const bool is_key = is_old && std::ranges::count(table.key, i) > 0;
    if (is_new_id || table.columns[i].is_time || has_form_of_drawn(table, i, *value) ||
        (!is_key && learned_.contains({table.name, table.columns[i].name}))) {
      result[i] = kMasked;
    } else {
      result[i] = without_tokens(*value, start_tokens_);
    }
  }
  return result;
}

std::vector<std::vector<Row>> Renaming::canonical(const Tables& tables) const {
  constexpr int kLongestChain = 4;  // of references
  std::vector<std::vector<Row>> all(tables.size());
  std::map<ColumnName, std::string> hashes;  // by table and id
  for (int round = 0; round < kLongestChain; ++round) {
    std::map<ColumnName, std::string> next;
    for (std::size_t t = 0; t < tables.size(); ++t) {
      const Table& table = tables[t];
      all[t].resize(table.rows.size());
      for (std::size_t r = 0; r < table.rows.size(); ++r) {
        Row& row = all[t][r];
        if (round == 0) {
          row = masked(table, table.rows[r]);
        }
        for (std::size_t i = 0; round > 0 && i < row.size(); ++i) {
          if (is_guess(table, i) && is_from_start(table, table.rows[r])) {
            continue;
          }
          const std::string& declared = table.columns[i].referenced_table;
          const auto hash = hashes.find(
              {declared.empty() ? target_of(table, i) : declared, table.rows[r][i].value_or("")});
          row[i] = hash == hashes.end() ? row[i] : hash->second;
        }
        if (table.key.size() == 1 && !is_from_start(table, table.rows[r])) {
          next[{table.name, table.rows[r][table.key.front()].value_or("")}] = hash_of_row(row);
        }
      }
    }
    hashes = std::move(next);
  }
  std::ranges::for_each(all, std::ranges::sort);
  return all;
}

std::multiset<std::string> Renaming::new_values(const Table& table, std::size_t column) const {
  const auto old = start_values_.find({table.name, table.columns[column].name});
  std::multiset<std::string> values;
  for (const Row& row : table.rows) {
    const Value value = masked(table, row)[column];
    if (value && value != kMasked &&
        (old == start_values_.end() || !old->second.contains(row[column].value_or("")))) {
      values.insert(*value);
    }
  }
  return values;
}

// A seed may choose the workload, so a number that differs may be a stock or a sum. It is taken for
// one if it looks like one, or if the rows had numbers there from the start.
void Renaming::learn_from(const Tables& a, const Tables& b) {
  for_each_shared_column(a, b, [this](const Table& own, const Table& other, std::size_t column) {
    learn_of_drawn_tokens(own, other, column);
    learn_of_drawn_tokens(other, own, column);
    const std::multiset<std::string> ours = new_values(own, column);
    const std::multiset<std::string> theirs = new_values(other, column);
    const auto old = start_values_.find({own.name, own.columns[column].name});
    const bool had_numbers =
        old != start_values_.end() && std::ranges::all_of(old->second, is_number) &&
        std::ranges::all_of(own.rows, [&](const Row& row) { return is_from_start(own, row); });
    const auto is_drawn = [&](const std::string& value) {
      const bool is_amount = is_number(value) && (had_numbers || looks_like_amount(value));
      return !is_amount && ours.count(value) == 1 && !theirs.contains(value);
    };
    if (!ours.empty() && !theirs.empty() && std::ranges::all_of(ours, is_drawn)) {
      learned_.emplace(own.name, own.columns[column].name);
    }
  });
}

std::set<std::string> Renaming::new_ids(const Tables& tables) const {
  std::set<std::string> ids;
  for (const Table& table : tables) {
    for (const Row& row : id_columns_.contains(table.name) ? table.rows : std::vector<Row>()) {
      if (!is_from_start(table, row)) {
        ids.insert(table.key_of(row).front().value_or(""));
      }
    }
  }
  return ids;
}

void Renaming::learn_of_shifted_ids(const Tables& a, const Tables& b) {
  bool have_shifted = false;
  for (const Table& own : a) {
    const Table* const other = find_table(b, own.name);
    have_shifted = have_shifted || (other != nullptr && own.rows.size() == other->rows.size() &&
                                    new_ids({own}) != new_ids({*other}));
  }
  if (have_shifted) {
    learn_of_ids(a, b, 0);
  }
}

void Renaming::learn_of_likely_ids(const Tables& a, const Tables& b) {
  constexpr std::size_t kManyValues = 4;
  learn_of_ids(a, b, kManyValues);
}

void Renaming::learn_of_ids(const Tables& a, const Tables& b, std::size_t fewest_values) {
  const std::set<std::string> our_ids = new_ids(a);
  const std::set<std::string> their_ids = new_ids(b);
  const auto has_ids = [this](const Table& table, std::size_t column,
                              const std::set<std::string>& ids) {
    return std::ranges::all_of(table.rows, [&](const Row& row) {
      return is_from_start(table, row) || !row[column] || has_number_of(ids, *row[column]);
    });
  };
  for_each_shared_column(a, b, [&](const Table& own, const Table& other, std::size_t column) {
    const bool has_new_rows = std::ranges::any_of(
        own.rows, [&](const Row& row) { return !is_from_start(own, row) && row[column]; });
    const std::multiset<std::string> values = new_values(own, column);
    if (has_new_rows && std::set(values.begin(), values.end()).size() >= fewest_values &&
        values != new_values(other, column) && has_ids(own, column, our_ids) &&
        has_ids(other, column, their_ids)) {
      learned_.emplace(own.name, own.columns[column].name);
    }
  });
}

}  // namespace rows
