#include "properties/linearizability/files/edn.h"

#include <utility>
#include <vector>

#include "properties/linearizability/files/edn_reader.h"

namespace linearizability {

Value parse_edn(std::string_view text, const std::string& where) {
  EdnReader reader(text, where);
  Value value = reader.form();
  reader.skip();
  if (!reader.at_end()) {
    reader.fail("one value, and nothing behind it");
  }
  return value;
}

namespace {

// An event as Jepsen's log has it, in a line: process, type, f and value.
//   3  :invoke  :read  nil
Value event_of(std::vector<Value> forms) {
  bool duplicate = false;
  const auto key = [](const char* name) { return Value::word(Value::Kind::keyword, name); };
  forms.resize(4);
  return Value::map({{key("process"), std::move(forms[0])},
                     {key("type"), std::move(forms[1])},
                     {key("f"), std::move(forms[2])},
                     {key("value"), std::move(forms[3])}},
                    duplicate);
}

constexpr std::string_view kLogger = "jepsen.util";

// Keeps only the operations of a log that also has other lines, such as
//   2024-05-01 12:00:00,123{GMT}  INFO  [jepsen worker 0] jepsen.util: 0  :invoke  :write  1
// The lines keep their numbers.
std::string operations_of_log(std::string_view text) {
  std::string kept;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const std::string_view line = text.substr(0, end);
    if (const std::size_t at = line.find(kLogger); at != std::string_view::npos) {
      const std::string_view rest = line.substr(at + kLogger.size());
      kept += rest.substr(std::min(rest.find_first_not_of(": -\t"), rest.size()));
    }
    kept += '\n';
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return kept;
}

void read_log(EdnReader& reader, HistoryBuilder& builder) {
  std::vector<Value> forms;
  std::size_t line = 0;
  const auto finish = [&] {
    if (!forms.empty()) {
      builder.add(event_of(std::exchange(forms, {})), line);
    }
  };
  for (reader.skip(); !reader.at_end(); reader.skip()) {
    if (reader.line() != line) {
      finish();
      line = reader.line();
    }
    forms.push_back(reader.form());
  }
  finish();
}

}  // namespace

History read_edn(std::string_view text, const HistoryOptions& options) {
  HistoryOptions as_jepsen = options;
  as_jepsen.nil_is_unknown = options.nil_is_unknown.value_or(true);
  as_jepsen.missing_is_unknown = true;
  HistoryBuilder builder(as_jepsen);
  EdnReader reader(text, options.file);
  reader.skip();
  if (!reader.at_end() && std::string_view("{[(#").find(reader.peek()) == std::string_view::npos) {
    if (text.find(kLogger) != std::string_view::npos) {
      const std::string log = operations_of_log(text);
      EdnReader lines(log, options.file);
      read_log(lines, builder);
    } else {
      read_log(reader, builder);
    }
    return builder.finish();
  }
  const bool inside = !reader.at_end() && (reader.peek() == '[' || reader.peek() == '(');
  const char close = inside ? (reader.peek() == '[' ? ']' : ')') : '\0';
  if (inside) {
    reader.step();
  }
  for (;;) {
    reader.skip();
    if (reader.at_end() || (inside && reader.peek() == close)) {
      break;
    }
    const std::size_t line = reader.line();
    builder.add(reader.form(), line);
  }
  if (inside) {
    if (reader.at_end()) {
      reader.fail(std::string("an event or ") + close + ", got the end of the text");
    }
    reader.step();
    reader.skip();
    if (!reader.at_end()) {
      reader.fail(std::string("nothing behind the events' ") + close);
    }
  }
  return builder.finish();
}

}  // namespace linearizability
