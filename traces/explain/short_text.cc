#include "traces/explain/short_text.h"

#include <algorithm>
#include <cctype>
#include <vector>

#include "simnet/calls/sql_tokens.h"
#include "system/text/json_text.h"
#include "system/text/plain_text.h"

namespace run_diff {
namespace {

using calls::Token;

std::vector<std::string> split_values(std::string_view list) {
  std::vector<std::string> values;
  for (std::size_t at = 0; at <= list.size();) {
    const std::size_t end = std::min(list.find(", ", at), list.size());
    values.emplace_back(list.substr(at, end - at));
    at = end + 2;
  }
  return values;
}

bool is_plain_name(std::string_view name) {
  return !name.empty() && std::ranges::all_of(name, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_';
  });
}

bool is_any_name(const Token& token) {
  return token.kind == Token::Kind::quoted_name || token.kind == Token::Kind::word;
}

std::vector<Token> tokens_of_statement(std::string_view statement) {
  const bool is_mysql = statement.find('`') != std::string_view::npos ||
                        (statement.find('?') != std::string_view::npos &&
                         statement.find("$1") == std::string_view::npos);
  calls::Tokens reader(statement, is_mysql ? calls::Dialect::mysql : calls::Dialect::postgres);
  std::vector<Token> tokens;
  while (const std::optional<Token> token = reader.next()) {
    tokens.push_back(*token);
  }
  return tokens;
}

// As ORMs write them: FROM "stock" "Stock" WHERE "Stock"."id" = 1.
void drop_only_alias(std::vector<Token>& tokens) {
  const auto from = std::ranges::find(tokens, "FROM", &Token::text);
  if (std::ranges::count(tokens, "FROM", &Token::text) != 1 ||
      std::ranges::count(tokens, "JOIN", &Token::text) != 0 || tokens.end() - from < 3 ||
      from[1].kind != Token::Kind::quoted_name || from[2].text == ",") {
    return;
  }
  const bool has_alias = from[2].kind == Token::Kind::quoted_name;
  const std::string_view alias = from[has_alias ? 2 : 1].content;
  if (has_alias) {
    tokens.erase(from + 2);
  }
  for (std::size_t i = 0; i + 2 < tokens.size(); ++i) {
    if (is_any_name(tokens[i]) && tokens[i].content == alias && tokens[i + 1].text == ".") {
      tokens[i + 2].follows_space = tokens[i].follows_space;
      const auto at = tokens.begin() + static_cast<std::ptrdiff_t>(i);
      tokens.erase(at, at + 2);
    }
  }
}

// The index of its value. `seen`: how many placeholders have come before.
std::size_t place_of_value(const Token& placeholder, std::size_t seen) {
  constexpr std::size_t kMostDigits = 6;
  const std::string digits(placeholder.text.substr(1, kMostDigits));
  const bool has_number =
      !digits.empty() && digits.find_first_not_of("0123456789") == std::string::npos;
  return has_number ? std::stoul(digits) - 1 : seen;
}

}  // namespace

std::string brief_statement(const std::string& words) {
  constexpr std::string_view kWith = " with (";
  const std::size_t with = words.ends_with(')') ? words.find(kWith) : std::string::npos;
  std::vector<Token> tokens = tokens_of_statement(std::string_view(words).substr(0, with));
  std::vector<std::string> values;
  if (with != std::string::npos) {
    const std::size_t begin = with + kWith.size();
    values = split_values(std::string_view(words).substr(begin, words.size() - 1 - begin));
  }
  std::size_t wanted = 0;
  for (const Token& token : tokens) {
    wanted = token.kind == Token::Kind::placeholder
                 ? std::max(wanted, place_of_value(token, wanted) + 1)
                 : wanted;
  }
  const bool has_values = wanted == values.size();  // a value may have a comma
  drop_only_alias(tokens);
  std::string brief;
  std::size_t seen = 0;
  for (const Token& token : tokens) {
    brief += token.follows_space && !brief.empty() ? " " : "";
    const bool is_bound = token.kind == Token::Kind::placeholder && has_values;
    if (const std::size_t place = is_bound ? place_of_value(token, seen++) : SIZE_MAX;
        place < values.size()) {
      brief += values[place];
    } else {
      const bool is_bare = token.kind == Token::Kind::quoted_name && is_plain_name(token.content);
      brief += is_bare ? token.content : token.text;
    }
  }
  constexpr std::size_t kLongestColumns_bytes = 50;
  if (const std::size_t from = brief.find(" FROM ");
      brief.starts_with("SELECT ") && from != std::string::npos && from > kLongestColumns_bytes) {
    brief.replace(0, from, "SELECT ...");
  }
  return has_values || with == std::string::npos ? brief : brief + words.substr(with);
}

std::string with_short_times(const std::string& words) {
  constexpr std::string_view kForm = "0000-00-00 00:00:00";
  constexpr std::size_t kDate_bytes = 11;
  constexpr std::size_t kFraction_bytes = 4;
  const auto fits = [](char form, unsigned char c) {
    return form == '0' ? std::isdigit(c) != 0 : c == form || (form == ' ' && c == 'T');
  };
  std::string brief;
  for (std::string_view rest = words; !rest.empty();) {
    if (!std::ranges::equal(kForm, rest.substr(0, kForm.size()), fits)) {
      brief += rest.front();
      rest.remove_prefix(1);
      continue;
    }
    const std::size_t end =
        std::min(rest.find_first_not_of(".0123456789", kForm.size()), rest.size());
    brief += rest.substr(kDate_bytes, std::min(end, kForm.size() + kFraction_bytes) - kDate_bytes);
    rest.remove_prefix(end);
  }
  return brief;
}

std::string without_time_stamp(const std::string& line) {
  constexpr std::size_t kShortestStamp_bytes = 16;
  const std::size_t end = line.rfind(' ', line.find_first_not_of("0123456789-/:.,TZ+[] "));
  const bool has_stamp = end != std::string::npos && end >= kShortestStamp_bytes &&
                         end + 1 < line.size() && line.find(':') < end;
  return has_stamp ? line.substr(end + 1) : line;
}

std::string cut_in_the_middle(const std::string& words, std::size_t most_bytes) {
  if (words.size() <= most_bytes) {
    return words;
  }
  constexpr std::size_t kLongWord_bytes = 12;  // which may be cut
  std::size_t head = most_bytes * 3 / 5;
  std::size_t tail = words.size() - (most_bytes - head);
  if (const std::size_t space = words.rfind(' ', head);
      space < head && head - space < kLongWord_bytes) {
    head = space + 1;
  }
  if (const std::size_t space = words.find(' ', tail); space - tail < kLongWord_bytes) {
    tail = space;
  }
  // The second cut may fall into a character.
  return traces::shortened(words, head) + traces::plain_text(words.substr(tail));
}

std::size_t lines_of_words(const std::string& words, std::size_t width) {
  std::size_t lines = 1;
  std::size_t column = 0;
  for (std::string_view rest = words; !rest.empty();) {
    const std::string_view word = rest.substr(0, rest.find(' '));
    const auto columns = static_cast<std::size_t>(std::ranges::count_if(
        word, [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }));
    if (column > 0 && column + 1 + columns > width) {
      ++lines;
      column = columns;
    } else {
      column += columns + (column > 0 ? 1 : 0);
    }
    rest.remove_prefix(std::min(word.size() + 1, rest.size()));
  }
  return lines;
}

}  // namespace run_diff
