// The message of a violation. Beside its text it keeps the nodes, terms, entries and rows that the
// text mentions, so that an explanation can look them up without parsing the text.
#pragma once

#include <concepts>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "system/input/format.h"

namespace properties {

struct Mentions {
  std::set<std::int64_t> nodes;  // ids in Raft
  std::set<std::int64_t> terms;
  std::set<std::int64_t> entries;    // indices in the log
  std::set<std::int64_t> bank_rows;  // sequence numbers in the bank's journal

  void add(const Mentions& other);
};

struct Sentence {
  // Implicit, because plain text is a sentence that mentions nothing.
  Sentence(std::string words) : text(std::move(words)) {}
  Sentence(const char* words) : text(words) {}

  std::string text;
  Mentions mentions;
};

Sentence operator+(Sentence left, const Sentence& right);

// The text of each is the number.
Sentence as_node(std::int64_t id);
Sentence as_term(std::int64_t term);
Sentence as_entry(std::int64_t index);
Sentence as_bank_row(std::int64_t sequence);

}  // namespace properties

template <>
struct fmt::formatter<properties::Sentence> : formatter<string_view> {
  auto format(const properties::Sentence& sentence, format_context& context) const {
    return formatter<string_view>::format(sentence.text, context);
  }
};

namespace properties {

// As fmt::format(). The result mentions what the values mention.
template <class... Values>
Sentence sentence_of(fmt::format_string<const Values&...> pattern, const Values&... values) {
  Sentence result = fmt::vformat(pattern, fmt::make_format_args(values...));
  [[maybe_unused]] const auto add = [&result]<class Value>(const Value& value) {
    if constexpr (std::same_as<Value, Sentence>) {
      result.mentions.add(value.mentions);
    }
  };
  (add(values), ...);
  return result;
}

}  // namespace properties
