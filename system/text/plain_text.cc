#include "system/text/plain_text.h"

#include <algorithm>

#include "system/input/options.h"
#include "system/input/utf8.h"
#include "system/text/json_text.h"

namespace traces {
namespace {

constexpr char kEscape = '\x1b';

// Drops the characters from `low` to `high`, and the final one after them.
void skip_through_final(std::string_view& text, char low, char high) {
  while (!text.empty() && text.front() >= low && text.front() <= high) {
    text.remove_prefix(1);
  }
  if (!text.empty() && text.front() >= '0' && text.front() <= '~') {
    text.remove_prefix(1);
  }
}

// `text` begins after an ESC.
void skip_sequence(std::string_view& text) {
  if (text.starts_with('[')) {
    text.remove_prefix(1);
    skip_through_final(text, ' ', '?');
    return;
  }
  // A control string, such as a window's title, ends with BEL or with the sequence ESC \.
  const std::size_t end = text.find_first_of("\a\x1b");
  if (text.find_first_of("]PX^_") == 0 && end != std::string_view::npos) {
    text.remove_prefix(text[end] == kEscape ? end : end + 1);
    return;
  }
  skip_through_final(text, ' ', '/');
}

// U+202A to U+202E and U+2066 to U+2069 change the order in which the rest of a line is shown.
std::string without_reordering(std::string_view text) {
  return input::masked(text, [](char32_t c) {
    return (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
  });
}

}  // namespace

std::string plain_text(std::string_view printed) {
  constexpr std::string_view kBreaks = "\t\r\n";
  std::string text;
  printed = printed.substr(0, printed.find_last_not_of(kBreaks) + 1);
  while (!printed.empty()) {
    const char c = printed.front();
    printed.remove_prefix(1);
    if (c == kEscape) {
      skip_sequence(printed);
    } else {
      text += kBreaks.find(c) == std::string_view::npos ? c : ' ';
    }
  }
  const bool is_ascii = std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; });
  return input::harmless(is_ascii ? text : without_reordering(legible(text)));
}

}  // namespace traces
