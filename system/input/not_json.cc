#include "system/input/not_json.h"

#include <algorithm>
#include <array>

#include "system/input/utf8.h"

namespace input {
namespace {

constexpr std::string_view kBlanks = " \t\r\n";

bool of_a_word(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
         c == '.' || c == '-' || c == '+';
}

// A parser may have read some letters of a word before it gave up, or a word that means nothing.
std::size_t begin_of_word(std::string_view text, std::size_t at) {
  std::size_t begin = at;
  while (begin > 0 && of_a_word(text[begin - 1])) {
    --begin;
  }
  const std::string_view before = text.substr(begin, at - begin);
  const bool sound = before.empty() || before == "true" || before == "false" || before == "null" ||
                     before.find_first_not_of("0123456789.eE+-") == std::string_view::npos;
  return sound && !of_a_word(text[at]) ? at : begin;
}

std::string shown(std::string_view rest) {
  constexpr std::size_t kMost = 20;
  const std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
  return line.size() <= kMost ? std::string(line) : std::string(line.substr(0, kMost)) + "...";
}

std::string what_stands(std::string_view text, std::size_t at) {
  constexpr std::array<std::string_view, 3> kComments{"//", "/*", "#"};
  const std::string_view rest = text.substr(at);
  if (std::ranges::any_of(kComments, [&](auto begin) { return rest.starts_with(begin); })) {
    return "a comment, which JSON does not have";
  }
  if (rest.starts_with("'")) {
    return "a text in single quotes; JSON has double ones";
  }
  return "unexpected " + shown(rest);
}

}  // namespace

bool is_utf_16(std::string_view text) {
  return text.starts_with("\xff\xfe") || text.starts_with("\xfe\xff") ||
         (text.size() > 1 && (text[0] == '\0') != (text[1] == '\0'));
}

NotJson why_not_json(std::string_view text, std::size_t byte) {
  NotJson why;
  if (is_utf_16(text)) {
    why.what = "the text is UTF-16; save it as UTF-8";
    return why;
  }
  const std::size_t last = text.find_last_not_of(kBlanks);
  const std::size_t end = last == std::string_view::npos ? 0 : last + 1;
  std::size_t at = std::min(byte == 0 ? 0 : byte - 1, text.size());
  if (at >= end) {
    at = end;
    why.what = end == 0 ? "the text is empty" : "the text ends too early";
  } else {
    at = begin_of_word(text, at);
    if (at > 0 && (text[at - 1] == '/' || text[at - 1] == '\'')) {
      --at;  // the parser has read on to see what follows
    }
    why.what = what_stands(text, at);
    const std::size_t before = text.substr(0, at).find_last_not_of(kBlanks);
    if ((text[at] == '}' || text[at] == ']') && before != std::string_view::npos &&
        text[before] == ',') {
      at = before;
      why.what = "a comma with nothing behind it";
    }
  }
  const std::string_view until = text.substr(0, at);
  const std::size_t line = until.rfind('\n') + 1;  // npos + 1 is 0
  why.line = 1 + static_cast<std::size_t>(std::ranges::count(until, '\n'));
  why.column = 1 + count_characters(until.substr(line));
  return why;
}

}  // namespace input
