#include "properties/linearizability/files/jsonl.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "properties/linearizability/input_error.h"
#include "system/input/not_json.h"

namespace linearizability {
namespace {

using Json = nlohmann::json;

// Builds Values from the events of the JSON parser, so that too deep nesting is refused before it
// takes memory.
class Reader : public nlohmann::json_sax<Json> {
 public:
  Reader(std::string_view text, const std::string& where) : text_(text), where_(where) {}

  bool null() override { return put({}); }
  bool boolean(bool value) override { return put({Value::Kind::boolean, value ? 1 : 0, {}, {}}); }
  bool number_integer(number_integer_t value) override { return put(Value::integer(value)); }
  bool number_unsigned(number_unsigned_t value) override {
    return put(value <= static_cast<number_unsigned_t>(INT64_MAX)
                   ? Value::integer(static_cast<std::int64_t>(value))
                   : Value::json_number(std::to_string(value)));
  }
  bool number_float(number_float_t, const string_t& text) override {
    return put(Value::json_number(text));
  }
  bool string(string_t& text) override {
    return put(Value::word(Value::Kind::text, std::move(text)));
  }
  bool binary(binary_t&) override { return false; }  // JSON has none
  bool start_object(std::size_t) override { return open(Value::Kind::map); }
  bool start_array(std::size_t) override { return open(Value::Kind::list); }
  bool key(string_t& name) override {
    open_.back().items.push_back(Value::word(Value::Kind::text, std::move(name)));
    return true;
  }
  bool end_array() override { return close(); }
  bool end_object() override {
    std::vector<std::pair<Value, Value>> pairs;
    std::vector<Value>& items = open_.back().items;
    for (std::size_t i = 0; i + 1 < items.size(); i += 2) {
      pairs.emplace_back(std::move(items[i]), std::move(items[i + 1]));
    }
    bool duplicate = false;
    open_.back() = Value::map(std::move(pairs), duplicate);
    if (duplicate) {
      throw InputError(where_ + "expected each member once, got one twice");
    }
    return close();
  }
  bool parse_error(std::size_t byte, const std::string&,
                   const nlohmann::detail::exception&) override {
    const input::NotJson why = input::why_not_json(text_, byte);
    throw InputError(where_ + "not JSON: " + why.what + " in column " + std::to_string(why.column));
  }

  Value take() { return std::move(result_); }

 private:
  bool open(Value::Kind kind) {
    if (open_.size() >= static_cast<std::size_t>(kDepthLimit)) {
      throw InputError(where_ + "expected JSON nested at most " + std::to_string(kDepthLimit) +
                       " deep");
    }
    open_.push_back({kind, 0, {}, {}});
    return true;
  }
  bool close() {
    Value value = std::move(open_.back());
    open_.pop_back();
    return put(std::move(value));
  }
  bool put(Value value) {
    if (++values_ > kMostValuesOfEvent) {
      throw InputError(where_ + "expected at most " + std::to_string(kMostValuesOfEvent) +
                       " values in an event");
    }
    if (open_.empty()) {
      result_ = std::move(value);
    } else {
      open_.back().items.push_back(std::move(value));
    }
    return true;
  }

  const std::string_view text_;
  const std::string& where_;
  std::vector<Value> open_;
  Value result_;
  std::size_t values_ = 0;
};

}  // namespace

Value parse_json(std::string_view text, const std::string& where) {
  Reader reader(text, where);
  try {
    Json::sax_parse(text.begin(), text.end(), &reader);
  } catch (const Json::exception&) {
    throw InputError(where + "expected JSON");
  }
  return reader.take();
}

namespace {

// The end of the value with which `text` begins: the first comma or bracket outside of all others.
std::size_t end_of_element(std::string_view text) {
  int depth = 0;
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (quoted) {
      i += c == '\\' ? 1 : 0;
      quoted = c != '"';
    } else if (c == '"') {
      quoted = true;
    } else if (depth == 0 && (c == ',' || c == ']')) {
      return i;
    } else {
      depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
    }
  }
  return text.size();
}

// All events in one list. They are read one by one, so that errors name their lines.
History read_list(std::string_view text, const HistoryOptions& options) {
  constexpr std::string_view kBlanks = " \t\r\n";
  HistoryBuilder builder(options);
  std::size_t line = 1;
  const auto pass = [&](std::size_t count) {
    line += static_cast<std::size_t>(std::ranges::count(text.substr(0, count), '\n'));
    text.remove_prefix(std::min(count, text.size()));
  };
  const auto next = [&] {
    pass(std::min(text.find_first_not_of(kBlanks), text.size()));
    return text.empty() ? '\0' : text.front();
  };
  next();
  pass(1);  // the opening bracket
  bool more = next() != ']';
  while (more) {
    if (next() == ']') {
      throw InputError(at_line(options.file, line) +
                       "expected an event behind the comma, got the end of the list");
    }
    const std::size_t end = end_of_element(text);
    builder.add(parse_json(text.substr(0, end), at_line(options.file, line)), line);
    pass(end);
    more = next() == ',';
    if (more) {
      pass(1);
    }
  }
  if (next() != ']' || (pass(1), next() != '\0')) {
    throw InputError(at_line(options.file, line) + "expected the ] of the list, and nothing more");
  }
  return builder.finish();
}

}  // namespace

History read_jsonl(std::string_view text, const HistoryOptions& options) {
  if (const std::size_t first = text.find_first_not_of(" \t\r\n");
      first != std::string_view::npos && text[first] == '[') {
    return read_list(text, options);
  }
  HistoryBuilder builder(options);
  std::size_t line = 1;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const std::string_view one = text.substr(0, end);
    if (one.find_first_not_of(" \t\r") != std::string_view::npos) {
      builder.add(parse_json(one, at_line(options.file, line)), line);
    }
    text.remove_prefix(std::min(end + 1, text.size()));
    ++line;
  }
  return builder.finish();
}

}  // namespace linearizability
