#include "traces/compose/project/value.h"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <sstream>

#include "system/input/nearest.h"
#include "system/input/options.h"
#include "system/text/text.h"

namespace compose {

std::vector<Secret> Reading::secrets() const {
  std::vector<Secret> all = secrets_of_files;
  std::ranges::move(find_secrets(variables, listed, project.services), std::back_inserter(all));
  return all;
}

std::vector<Secret> Reading::hidden_secrets() const {
  std::vector<Secret> all = secrets();
  std::erase_if(all, [this](const Secret& it) {
    return !listed.secret.contains(it.variable) && public_names.contains(it.value);
  });
  return all;
}

void Reading::attempt(const std::function<void()>& read) {
  try {
    read();
  } catch (const faults::InputError& error) {
    if (!is_survey) {
      throw;
    }
    constexpr std::size_t kMostProblems = 1000;
    if (project.problems.size() < kMostProblems &&
        std::ranges::count(project.problems, error.what()) == 0) {
      project.problems.emplace_back(error.what());
    }
  }
}

Words split_at(char separator, const std::string& text) {
  Words parts;
  std::istringstream in(text);
  for (std::string part; std::getline(in, part, separator);) {
    parts.push_back(part);
  }
  return parts;
}

void Value::fail(const std::string& what) const {
  node.fail((key.empty() ? "" : key + ": ") + what);
}

void Value::expected(const std::string& what) const {
  const auto shown = [this] {
    const std::string value = text();  // first, since it may read a secret
    return redactor_of(reading.hidden_secrets()).redacted(value).substr(0, 60);
  };
  fail("expected " + what + ", got " +
       (is_list()  ? "a list"
        : is_map() ? "a map"
        : !*this   ? "nothing"
                   : '"' + shown() + '"'));
}

std::string Value::text() const {
  if (node.kind != Node::Kind::scalar) {
    expected("a text");
  }
  if (node.text.find('\0') != node.text.npos) {
    fail("expected a text without a zero byte");
  }
  const InScope scope(reading.variables, node);
  return reading.variables.interpolated(node.text, node.place);
}

std::size_t Value::choice(const Words& words) const {
  const auto found = std::ranges::find(words, node.kind == Node::Kind::scalar ? text() : "");
  if (found == words.end()) {
    expected(fmt::format("one of {}", fmt::join(words, ", ")));
  }
  return static_cast<std::size_t>(found - words.begin());
}

bool Value::is_true() const {
  std::string word = text_or("false");
  std::ranges::transform(word, word.begin(), [](unsigned char c) { return std::tolower(c); });
  if (!std::set<std::string>{"true", "yes", "on", "false", "no", "off"}.contains(word)) {
    expected("true or false");
  }
  return word == "true" || word == "yes" || word == "on";
}

std::uint64_t Value::number(std::uint64_t low, std::uint64_t high) const {
  std::uint64_t value = 0;
  if (!input::parse_number(text(), value) || value < low || value > high) {
    expected(fmt::format("a number from {} to {}", low, high));
  }
  return value;
}

simnet::Duration Value::duration() const {
  static const std::map<std::string_view, double> kUnits_ns{
      {"us", 1e3}, {"ms", 1e6}, {"s", 1e9}, {"m", 60e9}, {"h", 3600e9}};
  const std::string whole = text();
  double sum_ns = 0;
  for (std::string_view rest = whole; !rest.empty() && sum_ns >= 0;) {
    double count = -1;
    rest = std::from_chars(rest.data(), rest.data() + rest.size(), count, std::chars_format::fixed)
               .ptr;
    const std::string_view unit = rest.substr(0, rest.find_first_of("0123456789"));
    sum_ns = count >= 0 && kUnits_ns.contains(unit) ? sum_ns + count * kUnits_ns.at(unit) : -1;
    rest.remove_prefix(unit.size());
  }
  if (whole.empty() || sum_ns < 0 || sum_ns > 12 * kUnits_ns.at("h")) {
    expected("a length of time such as 500ms, 40s or 1m30s, up to 12h");
  }
  return simnet::Duration(static_cast<std::int64_t>(sum_ns));
}

std::string Value::path(const std::string& written) const {
  if (written == "~" || written.starts_with("~/")) {
    return reading.variables.find("HOME").value_or("") + written.substr(1);
  }
  return std::filesystem::path(node.scope ? node.scope->folder : "") / written;
}

std::string Value::real_path(const std::string& written) const {
  const std::filesystem::path whole = path(written);
  std::error_code error;
  std::string found = std::filesystem::canonical(whole, error);
  if (error) {
    fail(whole.lexically_normal().string() + ": " + error.message());
  }
  return found;
}

std::string Value::guest_path(const std::string& written) const {
  const std::string normal = std::filesystem::path(written).lexically_normal();
  if (!normal.starts_with('/')) {
    fail("expected an absolute path in the container, got \"" + written + "\"");
  }
  return normal.size() > 1 && normal.ends_with('/') ? normal.substr(0, normal.size() - 1) : normal;
}

Words Value::command() const {
  Words words;
  if (is_list() || !*this) {
    for (const Value& item : items()) {
      words.push_back(item.text_or(""));
    }
    return words;
  }
  const std::string line = text();
  bool is_in_word = false;
  char quote = '\0';
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (quote == '\0' && std::string_view(" \t\r\n").find(line[i]) != std::string_view::npos) {
      is_in_word = false;
      continue;
    }
    const char next = line[i] == '\\' && quote != '\'' ? line[i + 1] : '\0';
    if (next == '\n') {
      ++i;
      continue;
    }
    std::string& word = std::exchange(is_in_word, true) ? words.back() : words.emplace_back();
    if (next != '\0' && (quote == '\0' || next == '"' || next == '\\')) {
      word += line[++i];
    } else if (quote == '\0' ? line[i] == '"' || line[i] == '\'' : line[i] == quote) {
      quote = quote == '\0' ? line[i] : '\0';
    } else {
      word += line[i];
    }
  }
  if (quote != '\0') {
    fail(std::string("expected a closing ") + quote);
  }
  return words;
}

std::vector<Value> Value::items() const {
  std::vector<Value> all;
  for (const Node::Ptr& item : node.items) {
    all.emplace_back(reading, *item, key);
  }
  return is_list() || !*this ? all : std::vector{*this};
}

std::vector<Value> Value::members() const {
  if (*this && !is_map()) {
    expected("a map");
  }
  std::vector<Value> all;
  for (const auto& [name, value] : node.members) {
    all.emplace_back(reading, *value, name->text);
  }
  return all;
}

Value Value::operator[](const std::string& name) const {
  static const Node kMissing;
  const auto found =
      std::ranges::find(node.members, name, [](const auto& it) { return it.first->text; });
  return {reading, found == node.members.end() ? kMissing : *found->second, name};
}

void Value::refuse(const std::string& why) const {
  if (!reading.project.is_for_trace) {
    reading.attempt([&] {
      fail(why + ". To test without it, remove it in a further Compose file with `!reset`");
    });
  }
}

void Value::allow(const Words& known, const Words& ignored) const {
  members();
  for (const auto& [name, value] : node.members) {
    const std::string& word = name->text;
    if (std::ranges::count(ignored, word) != 0) {
      reading.ignored.insert(word);
    } else if (std::ranges::count(known, word) == 0 &&
               (!word.starts_with("x-") || !input::nearest(word, {"x-drawproof"}).empty())) {
      Words all = known;
      all.insert(all.end(), ignored.begin(), ignored.end());
      const std::string meant = input::did_you_mean(word, all);
      const std::string hint =
          meant.empty() ? fmt::format("; known here: {}", fmt::join(known, ", ")) : meant;
      reading.attempt([&, &at = *name] { at.fail("unknown key " + word.substr(0, 60) + hint); });
    }
  }
}

}  // namespace compose
