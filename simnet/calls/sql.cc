#include "simnet/calls/sql.h"

#include <algorithm>
#include <initializer_list>

#include "simnet/calls/bytes.h"

namespace calls {
namespace {

bool is_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

bool is_value(const Token& token) {
  return token.kind == Token::Kind::literal || token.kind == Token::Kind::placeholder;
}

// Builds the statement without its values. The number of values in a list, and of rows, varies
// between calls of one kind: "(1, 2), (3, 4)" becomes "(?)".
class Shape {
 public:
  void add(const Token& token) {
    if (token.follows_space && !text_.empty()) {
      text_ += ' ';
    }
    text_ += is_value(token) ? "?" : token.text;
    for (const auto& [repeated, once] : kRepetitions) {
      if (text_.ends_with(repeated)) {
        text_.replace(text_.size() - repeated.size(), repeated.size(), once);
      }
    }
  }
  std::string take() { return std::move(text_); }

 private:
  // The first three drop the sign of a number.
  static constexpr std::pair<std::string_view, std::string_view> kRepetitions[] = {
      {" -?", " ?"}, {"(-?", "(?"},       {",-?", ",?"},     {"?, ?", "?"},
      {"?,?", "?"},  {"(?), (?)", "(?)"}, {"(?),(?)", "(?)"}};

  std::string text_;
};

// Finds the tables by the keyword before them.
class Tables {
 public:
  Tables(Request& request, Dialect dialect) : request_(request), dialect_(dialect) {}

  void add(const Token& token) {
    const std::string word = token.kind == Token::Kind::word ? upper_case(token.text) : "";
    const std::string_view symbol = token.kind == Token::Kind::symbol ? token.text : "";
    if (name_ && symbol == ".") {  // that was the schema
      name_.reset();
      return;
    }
    if (name_) {
      end_name(symbol == "(" && role_ == Role::read, word == "FROM" && verb_ == "COPY");
    }
    if (role_ != Role::none && is_name(token, word)) {
      name_ = name_of(token);
    } else if (word.empty()) {
      add_symbol(symbol);
    } else {
      add_keyword(word);
    }
    before_previous_ = std::move(previous_name_);
    previous_name_ = name_of(token);
    previous_ = word;
  }

  void end() {
    if (name_) {
      end_name(false, false);
    }
    for (const std::string& name : subqueries_) {
      request_.reads.erase(name);
    }
  }

 private:
  enum class Role : std::uint8_t { none, read, written };
  // The statement, or what stands in one pair of parentheses.
  struct Level {
    bool is_query = false;   // a FROM elsewhere belongs to a function such as EXTRACT
    Role list = Role::none;  // of the table after the next comma
    std::string name = {};   // that WITH gives it
  };
  static constexpr std::size_t kDepthLimit = 256;

  static bool is_name(const Token& token, const std::string& word) {
    return token.kind == Token::Kind::quoted_name ||
           (!word.empty() && !is_among(word, {"ONLY", "LATERAL", "TABLE", "INTO", "IF", "NOT",
                                              "EXISTS", "IGNORE", "LOW_PRIORITY", "HIGH_PRIORITY",
                                              "DELAYED", "SELECT", "VALUES", "WITH"}));
  }

  std::string name_of(const Token& token) const {
    const bool is_folded = token.kind == Token::Kind::word && dialect_ == Dialect::postgres;
    return is_folded ? lower_case(kept_value(token.content)) : kept_value(token.content);
  }

  void end_name(bool is_function, bool is_copied_into) {
    if (!is_function) {
      keep(role_ == Role::written || is_copied_into ? request_.writes : request_.reads, *name_);
    }
    name_.reset();
    role_ = Role::none;
  }

  void add_symbol(std::string_view symbol) {
    // As in FROM (a JOIN b ON ...). After USING, a parenthesis has columns.
    const bool opens_tables = symbol == "(" && role_ == Role::read && previous_ != "USING";
    role_ = symbol == "," ? levels_.back().list : Role::none;
    if (opens_tables && levels_.size() < kDepthLimit) {
      levels_.push_back({.is_query = true, .list = Role::read});
      role_ = Role::read;
    } else if (symbol == "(" && levels_.size() < kDepthLimit) {
      levels_.push_back({.name = previous_ == "AS" ? before_previous_ : ""});
    } else if (symbol == ")" && levels_.size() > 1) {
      // A subquery that reads its own name reads the table of that name.
      if (const std::string& name = levels_.back().name;
          !name.empty() && (is_recursive_ || !request_.reads.contains(name))) {
        keep(subqueries_, name);
      }
      levels_.pop_back();
    } else if (symbol == ";") {
      levels_.assign(1, {});
      verb_.clear();
    }
  }

  void add_keyword(const std::string& word) {
    Level& level = levels_.back();
    const bool is_first = verb_.empty();
    if (is_first) {
      verb_ = word;
    }
    // Elsewhere they are functions, or parts of FOR UPDATE, ON DELETE, DO UPDATE and the like.
    const bool begins_statement = is_first || (previous_.empty() && verb_ == "WITH");
    if (word == "SELECT") {
      level = {.is_query = true, .name = level.name};
      role_ = Role::none;
    } else if (word == "RECURSIVE") {
      is_recursive_ = true;
    } else if (begins_statement && is_among(word, {"INSERT", "UPDATE", "DELETE", "MERGE"})) {
      level = {.is_query = true, .name = level.name};
      role_ = word == "DELETE" ? Role::none : Role::written;
      level.list = word == "UPDATE" ? Role::written : Role::none;
    } else if (is_first && is_among(word, {"REPLACE", "TRUNCATE", "COPY"})) {
      role_ = word == "COPY" ? Role::read : Role::written;
      level.list = word == "TRUNCATE" ? Role::written : Role::none;
    } else if (word == "TABLE" && is_among(verb_, {"CREATE", "ALTER", "DROP"})) {
      role_ = Role::written;
      level.list = verb_ == "DROP" ? Role::written : Role::none;
    } else if (word == "FROM" && level.is_query && previous_ != "DISTINCT") {
      role_ = previous_ == "DELETE" ? Role::written : Role::read;
      level.list = Role::read;
    } else if (level.is_query && is_among(word, {"JOIN", "STRAIGHT_JOIN", "USING"})) {
      role_ = Role::read;
    } else if (is_among(word, {"WHERE", "GROUP", "ORDER", "HAVING", "LIMIT", "WINDOW", "FOR", "SET",
                               "RETURNING", "CONFLICT", "DUPLICATE"})) {
      level.list = Role::none;
    }
  }

  Request& request_;
  Dialect dialect_;
  std::vector<Level> levels_{1};
  std::string verb_;                  // the first word of the statement
  std::string previous_;              // the previous token in capitals, if it is a word
  std::string previous_name_;         // that token as a name
  std::string before_previous_;       // likewise
  Role role_ = Role::none;            // of the next name
  std::optional<std::string> name_;   // a table, unless the next token says otherwise
  std::set<std::string> subqueries_;  // that WITH has named
  bool is_recursive_ = false;
};

}  // namespace

Statement analyse(std::string_view sql, Dialect dialect) {
  Statement statement;
  Request& request = statement.request;
  request.text = sql;
  Shape shape;
  Tables tables(request, dialect);
  Tokens tokens(sql, dialect);
  bool begins_statement = true;
  while (const std::optional<Token> token = tokens.next()) {
    shape.add(*token);
    tables.add(*token);
    if (token->kind == Token::Kind::literal) {
      keep(request.parameters, {"", kept_value(token->content)});
    } else if (token->kind == Token::Kind::placeholder) {
      ++statement.placeholders;
    } else if (token->kind == Token::Kind::word && (begins_statement || statement.rolls_back)) {
      const std::string word = upper_case(token->text);
      statement.rolls_back =
          begins_statement ? is_among(word, {"ROLLBACK", "ABORT"}) : word != "TO";
    }
    begins_statement = token->text == ";";
  }
  tables.end();
  request.operation = shape.take();
  return statement;
}

}  // namespace calls
