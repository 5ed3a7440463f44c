#include "traces/story/databases.h"

#include <algorithm>

namespace story {
namespace {

// Reads the fields of PostgreSQL's protocol 3. Past the end they are empty.
struct PostgresFields {
  std::string_view take(std::size_t bytes) {
    const std::string_view taken = rest.substr(0, bytes);
    rest.remove_prefix(taken.size());
    return taken;
  }
  std::size_t number(std::size_t bytes) {
    std::size_t value = 0;
    for (const char c : take(bytes)) {
      value = value << 8 | static_cast<unsigned char>(c);
    }
    return value;
  }
  std::string_view text() {
    const std::string_view taken = take(rest.find('\0'));
    take(1);
    return taken;
  }
  std::string values() {
    std::string all;
    for (std::size_t left = number(2); left > 0 && !rest.empty(); --left) {
      const std::size_t bytes = number(4);
      all.append(bytes == UINT32_MAX ? "NULL" : take(bytes)).append(left > 1 ? ", " : "");
    }
    return "(" + all + ")";
  }

  std::string_view rest;
};

// Empty: people need not see it.
std::string postgres_words(char type, PostgresFields body, bool request) {
  if (request && (type == 'Q' || type == 'P')) {
    type == 'P' ? void(body.text()) : void();
    return std::string(body.text());
  }
  if (request && type == 'B') {
    body.text();
    body.text();
    body.take(2 * body.number(2));
    return "with " + body.values();
  }
  if (request || type != 'E') {
    return request ? "" : type == 'D' ? body.values() : type == 'C' ? std::string(body.text()) : "";
  }
  std::string_view field;
  while (!(field = body.text()).empty() && !field.starts_with('M')) {
  }
  return "ERROR: " + std::string(field.substr(field.empty() ? 0 : 1));
}

std::string postgres_words(std::string_view bytes, bool request) {
  std::string words;
  for (PostgresFields all{bytes}; !all.rest.empty();) {
    const char type = all.take(1).front();
    const std::size_t length = all.number(4);
    if (length < 4 || length - 4 > all.rest.size()) {
      return {};
    }
    const std::string part = postgres_words(type, {all.take(length - 4)}, request);
    if (!part.empty() && !(part.starts_with("SELECT ") && type == 'C' && words.ends_with(')'))) {
      words += (words.empty() ? "" : request ? " " : ", ") + part;
    }
  }
  return words;
}

// A command is a list of texts, each after a line with its length.
std::string redis_words(std::string_view bytes) {
  std::string words;
  for (std::size_t end = 0; (end = bytes.find("\r\n")) != bytes.npos;
       bytes.remove_prefix(end + 2)) {
    if (!bytes.starts_with('*') && !bytes.starts_with('$')) {
      words.append(words.empty() ? "" : " ").append(bytes.substr(0, end));
    }
  }
  return words;
}

}  // namespace

std::optional<Dissected> dissect_database(std::string_view bytes, bool request) {
  if (request && bytes.starts_with('*') && bytes.substr(0, 8).find("\r\n$") != bytes.npos) {
    return Dissected{bytes.size(), "data", redis_words(bytes), {}, false};
  }
  const std::string words = postgres_words(bytes, request);
  return words.empty() ? std::nullopt
                       : std::optional(Dissected{
                             bytes.size(), request ? "request" : "reply", words, {}, true});
}

}  // namespace story
