#include "traces/redactor.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>

namespace traces {
namespace {

constexpr std::size_t kDistinctive_bytes = 6;
constexpr std::array<std::pair<char, std::string_view>, 8> kEntities{{{'&', "&amp;"},
                                                                      {'<', "&lt;"},
                                                                      {'>', "&gt;"},
                                                                      {'"', "&quot;"},
                                                                      {'"', "&#34;"},
                                                                      {'\'', "&#39;"},
                                                                      {'\'', "&#039;"},
                                                                      {'\'', "&#x27;"}}};

bool is_alphanumeric(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

// How many bytes at the beginning of `text` stand for `c`, in an escaped form if there is one.
std::size_t size_of_character(std::string_view text, char c) {
  if (text.substr(0, 1).find_first_of("%\\&'+") != 0) {
    return text.starts_with(c) ? 1 : 0;
  }
  for (const auto& [character, entity] : kEntities) {
    if (c == character && text.starts_with(entity)) {
      return entity.size();
    }
  }
  for (const std::string_view lead : {"%", "\\x", "\\u00"}) {
    if (text.size() >= lead.size() + 2 && text.starts_with(lead)) {
      unsigned char code = 0;
      const char* const digits = text.data() + lead.size();
      if (std::from_chars(digits, digits + 2, code, 16).ptr == digits + 2 &&
          code == static_cast<unsigned char>(c)) {
        return lead.size() + 2;
      }
    }
  }
  const char letter = c == '\n' ? 'n' : c == '\r' ? 'r' : c == '\t' ? 't' : c;
  const bool is_after_backslash =
      !is_alphanumeric(c) && text.size() > 1 && text[0] == '\\' && text[1] == letter;
  if (is_after_backslash || (c == '\'' && text.starts_with("''"))) {
    return 2;
  }
  return text.starts_with(c) || (c == ' ' && text.starts_with('+')) ? 1 : 0;
}

// How many bytes at the beginning of `text` stand for the value. 0: it does not begin with that.
std::size_t size_of_value(std::string_view text, std::string_view value) {
  if (text.starts_with(value)) {
    return value.size();
  }
  std::size_t size = 0;
  for (const char c : value) {
    const std::size_t more = size_of_character(text.substr(size), c);
    if (more == 0) {
      return 0;
    }
    size += more;
  }
  return size;
}

bool is_whole_word(std::string_view text, std::size_t at, std::size_t size) {
  return (at == 0 || !is_alphanumeric(text[at - 1])) &&
         (at + size == text.size() || !is_alphanumeric(text[at + size]));
}

// The size of the longest end of `first` with which `second` begins; 0 if it is too short.
std::size_t overlap(std::string_view first, std::string_view second) {
  for (std::size_t size = std::min(first.size(), second.size()); size >= kDistinctive_bytes;
       --size) {
    if (first.ends_with(second.substr(0, size))) {
      return size;
    }
  }
  return 0;
}

}  // namespace

void Redactor::add(const std::string& value, const std::string& replacement) {
  // The replacement stands for itself, since it may contain a value.
  for (const std::string& text : {value, replacement}) {
    if (!text.empty() && std::ranges::count(entries_, text, &Entry::value) == 0) {
      const auto shorter = std::ranges::find_if(
          entries_, [&](const Entry& entry) { return entry.value.size() < text.size(); });
      entries_.insert(shorter, {text, replacement});
      for (const char first : {text.front(), '%', '\\', '&', '+'}) {
        first_bytes_.set(static_cast<unsigned char>(first));
      }
    }
  }
}

std::string Redactor::redacted(std::string_view text) const {
  if (entries_.empty()) {
    return std::string(text);
  }
  std::string result;
  for (std::size_t at = 0; at < text.size();) {
    if (!first_bytes_[static_cast<unsigned char>(text[at])]) {
      result += text[at++];
      continue;
    }
    std::size_t size = 0;
    const auto found = std::ranges::find_if(entries_, [&](const Entry& entry) {
      size = size_of_value(text.substr(at), entry.value);
      return size > 0 &&
             (entry.value.size() >= kDistinctive_bytes || is_whole_word(text, at, size));
    });
    if (found == entries_.end()) {
      result += text[at++];
    } else {
      result += found->replacement;
      at += size;
    }
  }
  return result;
}

std::string Redactor::redacted_piece(std::string_view piece) const {
  std::string text = redacted(piece);
  for (const auto& [value, replacement] : entries_) {
    if (value == replacement) {
      continue;
    }
    if (const std::size_t size = overlap(value, text); size > 0) {
      text.replace(0, size, replacement);
    }
    if (const std::size_t size = overlap(text, value); size > 0) {
      text.replace(text.size() - size, size, replacement);
    }
  }
  return text;
}

}  // namespace traces
