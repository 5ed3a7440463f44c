// Cuts SQL into tokens. It accepts any bytes: a quote or comment that is not closed ends with the
// text.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace calls {

// MySQL quotes names with ` and texts also with ", has backslashes in texts, and # for comments.
enum class Dialect : std::uint8_t { postgres, mysql };

struct Token {
  enum class Kind : std::uint8_t { word, quoted_name, literal, placeholder, symbol };

  Kind kind = Kind::symbol;
  std::string_view text;     // as it is written
  std::string_view content;  // without its quotes
  bool follows_space = false;
};

class Tokens {
 public:
  Tokens(std::string_view sql, Dialect dialect) : rest_(sql), dialect_(dialect) {}

  // Skips white space and comments. Without a value: the text has ended.
  std::optional<Token> next();

 private:
  bool skip_space();
  Token cut(Token::Kind kind, std::size_t size);
  Token quoted(Token::Kind kind, std::size_t quote_at, bool has_backslashes);
  std::optional<Token> after_dollar();
  Token number();

  std::string_view rest_;
  Dialect dialect_;
};

}  // namespace calls
