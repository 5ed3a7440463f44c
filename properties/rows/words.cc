#include "properties/rows/words.h"

#include <algorithm>
#include <vector>

#include "properties/rows/clients.h"
#include "system/text/plain_text.h"
#include "system/text/text.h"

namespace rows {
namespace {

constexpr std::size_t kShownValue_bytes = 60;

bool continues_character(std::string_view text, std::size_t at) {
  return at < text.size() && (static_cast<unsigned char>(text[at]) & 0xC0U) == 0x80U;
}

std::string whole_words(const Value& value, const Clean& clean) {
  if (!value) {
    return "NULL";
  }
  return value->empty() ? "''" : clean(*value);
}

// Keeps the bytes from `begin` to `end`, and whole characters.
std::string part_of(const std::string& text, std::size_t begin, std::size_t end) {
  end = std::min(end, text.size());
  while (begin > 0 && continues_character(text, begin)) {
    --begin;
  }
  while (continues_character(text, end)) {
    ++end;
  }
  return (begin > 0 ? "..." : "") + text.substr(begin, end - begin) +
         (end < text.size() ? "..." : "");
}

}  // namespace

std::string value_words(const Value& value, const Clean& clean) {
  return part_of(whole_words(value, clean), 0, kShownValue_bytes);
}

std::pair<std::string, std::string> differing_words(const Value& a, const Value& b,
                                                    const Clean& clean) {
  constexpr std::size_t kContext_bytes = 16;
  const std::string one = whole_words(a, clean);
  const std::string other = whole_words(b, clean);
  if (std::max(one.size(), other.size()) <= kShownValue_bytes) {
    return {one, other};
  }
  const auto head = static_cast<std::size_t>(std::ranges::mismatch(one, other).in1 - one.begin());
  const auto equal_end = static_cast<std::size_t>(
      std::mismatch(one.rbegin(), one.rend(), other.rbegin(), other.rend()).first - one.rbegin());
  const std::size_t tail = std::min(equal_end, std::min(one.size(), other.size()) - head);
  const auto cut = [&](const std::string& text) {
    return part_of(text, head - std::min(head, kContext_bytes),
                   text.size() - tail + kContext_bytes);
  };
  return {cut(one), cut(other)};
}

std::string name_of_row(const Table& table, const Row& row, const Clean& clean) {
  if (table.name == kRedisTable && row.size() > 2) {
    return "key " + value_words(row[1], clean) +
           (row[2].value_or("").empty() ? "" : " " + value_words(row[2], clean));
  }
  std::vector<std::string> key;
  key.reserve(table.key.size());
  for (const std::size_t column : table.key) {
    key.push_back(value_words(row[column], clean));
  }
  return fmt::format("{}{}{}", value_words(table.name, clean), key.empty() ? "" : " ",
                     fmt::join(key, "/"));
}

std::string row_words(const Table& table, const Row& row, const Clean& clean) {
  constexpr std::size_t kFewColumns = 5;
  constexpr std::size_t kMostColumns = 10;
  std::vector<std::string> parts;
  for (std::size_t i = 0; i < row.size(); ++i) {
    if (row.size() <= kFewColumns || (row[i] && !table.columns[i].is_time)) {
      parts.push_back(clean(table.columns[i].name) + " = " + value_words(row[i], clean));
    }
  }
  if (parts.size() > kMostColumns) {
    parts.resize(kMostColumns);
    parts.emplace_back("...");
  }
  return fmt::format("{}", fmt::join(parts, ", "));
}

}  // namespace rows
