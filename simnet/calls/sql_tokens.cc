#include "simnet/calls/sql_tokens.h"

#include <algorithm>

namespace calls {
namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

bool is_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' ||
         static_cast<unsigned char>(c) >= 0x80;
}

// Where the run of bytes ends that begins at `from` and passes the test.
template <class Test>
std::size_t end_of_run(std::string_view text, std::size_t from, Test test) {
  while (from < text.size() && test(text[from])) {
    ++from;
  }
  return from;
}

// Just after the next `closing` from `from` on, or the end of the text.
std::size_t end_after(std::string_view text, std::size_t from, std::string_view closing) {
  const std::size_t at = text.find(closing, from);
  return at == std::string_view::npos ? text.size() : at + closing.size();
}

}  // namespace

bool Tokens::skip_space() {
  const std::size_t before = rest_.size();
  while (!rest_.empty()) {
    if (static_cast<unsigned char>(rest_.front()) <= ' ') {
      rest_.remove_prefix(1);
    } else if (rest_.starts_with("--") || (dialect_ == Dialect::mysql && rest_.starts_with('#'))) {
      rest_.remove_prefix(end_after(rest_, 1, "\n"));
    } else if (rest_.starts_with("/*")) {
      rest_.remove_prefix(end_after(rest_, 2, "*/"));
    } else {
      break;
    }
  }
  return rest_.size() < before;
}

Token Tokens::cut(Token::Kind kind, std::size_t size) {
  const std::string_view text = rest_.substr(0, size);
  rest_.remove_prefix(text.size());
  return {kind, text, text};
}

// A quote inside is written twice.
Token Tokens::quoted(Token::Kind kind, std::size_t quote_at, bool has_backslashes) {
  const char quote = rest_[quote_at];
  std::size_t end = quote_at + 1;
  while (end < rest_.size()) {
    const bool is_doubled = rest_[end] == quote && rest_.substr(end + 1).starts_with(quote);
    if (is_doubled || (has_backslashes && rest_[end] == '\\')) {
      end += 2;
    } else if (rest_[end] == quote) {
      break;
    } else {
      ++end;
    }
  }
  Token token = cut(kind, end + 1);
  token.content = token.text.substr(quote_at + 1, end - quote_at - 1);
  return token;
}

// $1, or a text between two $tag$.
std::optional<Token> Tokens::after_dollar() {
  if (const std::size_t end = end_of_run(rest_, 1, is_digit); end > 1) {
    return cut(Token::Kind::placeholder, end);
  }
  const std::size_t end = end_of_run(rest_, 1, [](char c) { return is_letter(c) || is_digit(c); });
  if (!rest_.substr(end).starts_with('$')) {
    return std::nullopt;
  }
  const std::string_view tag = rest_.substr(0, end + 1);
  Token token = cut(Token::Kind::literal, end_after(rest_, tag.size(), tag));
  token.content.remove_prefix(tag.size());
  token.content.remove_suffix(token.content.ends_with(tag) ? tag.size() : 0);
  return token;
}

Token Tokens::number() {
  const auto is_part = [](char c) { return is_digit(c) || is_letter(c) || c == '.'; };
  std::size_t end = end_of_run(rest_, 0, is_part);
  const std::string_view exponent = rest_.substr(end - 1, 2);
  if (exponent == "e-" || exponent == "e+" || exponent == "E-" || exponent == "E+") {
    end = end_of_run(rest_, end + 1, is_digit);
  }
  return cut(Token::Kind::literal, end);
}

std::optional<Token> Tokens::next() {
  using enum Token::Kind;
  const bool follows_space = skip_space();
  if (rest_.empty()) {
    return std::nullopt;
  }
  const bool is_mysql = dialect_ == Dialect::mysql;
  const char first = rest_.front();
  std::optional<Token> token;
  if (first == '\'' || (first == '"' && is_mysql)) {
    token = quoted(literal, 0, is_mysql);
  } else if (first == (is_mysql ? '`' : '"')) {
    token = quoted(quoted_name, 0, false);
  } else if (is_letter(first) && rest_.substr(1).starts_with('\'')) {  // E'\n', X'00' and the like
    token = quoted(literal, 1, is_mysql || first == 'E' || first == 'e');
  } else if (is_letter(first)) {
    const auto is_part = [](char c) { return is_letter(c) || is_digit(c) || c == '$'; };
    token = cut(word, end_of_run(rest_, 0, is_part));
  } else if (is_digit(first)) {
    token = number();
  } else if (first == '?' && is_mysql) {
    token = cut(placeholder, 1);
  } else if (first == '$' && !is_mysql) {
    token = after_dollar();
  }
  if (!token) {
    token = cut(symbol, 1);
  }
  token->follows_space = follows_space;
  return token;
}

}  // namespace calls
