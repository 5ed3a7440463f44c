#include "system/text/redactor.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>

#include "system/text/secret_forms.h"

namespace traces {
namespace {

constexpr std::size_t kDistinctive_bytes = 6;
constexpr std::size_t kEscape_bytes = 6;  // of the longest escaped form of one character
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

// How many bytes at the beginning of `text` stand for an end of the value. 0: too few to tell.
std::size_t size_of_end(std::string_view text, std::string_view value) {
  for (; value.size() >= kDistinctive_bytes; value.remove_prefix(1)) {
    if (const std::size_t size = size_of_value(text, value); size > 0) {
      return size;
    }
  }
  return 0;
}

// Whether all of `text` stands for a beginning of the value. It may end within an escape.
bool is_beginning(std::string_view text, std::string_view value) {
  if (text.size() >= kDistinctive_bytes && value.starts_with(text)) {
    return true;
  }
  std::size_t characters = 0;
  for (std::size_t size = 0;
       characters < value.size() && (size = size_of_character(text, value[characters])) > 0;
       ++characters) {
    text.remove_prefix(size);
  }
  const bool is_cut_escape = text.size() < kEscape_bytes && text.find_first_of("%\\&") == 0;
  return characters >= kDistinctive_bytes && (text.empty() || is_cut_escape);
}

// How many bytes at the end of `text` stand for a beginning of the value. 0: too few to tell.
std::size_t size_of_beginning(std::string_view text, std::string_view value) {
  text.remove_prefix(text.size() - std::min(text.size(), kEscape_bytes * value.size()));
  while (!text.empty() && !is_beginning(text, value)) {
    text.remove_prefix(1);
  }
  return text.size();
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
  return hides_known_forms_ ? without_known_forms(without_values(text)) : without_values(text);
}

std::string Redactor::without_values(std::string_view text) const {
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
    if (const std::size_t size = size_of_end(text, value); size > 0) {
      text.replace(0, size, replacement);
    }
    if (const std::size_t size = size_of_beginning(text, value); size > 0) {
      text.replace(text.size() - size, size, replacement);
    }
  }
  return text;
}

}  // namespace traces
