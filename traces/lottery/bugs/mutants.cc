#include "traces/lottery/bugs/mutants.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <regex>
#include <sstream>
#include <utility>

#include "simnet/random.h"

namespace traces {
namespace {

using Lines = std::vector<std::string>;

struct Rule {
  const char* name;
  std::regex pattern;
  const char* change;  // as std::regex_replace reads it
};

// Each rule changes the first place in a line that it fits.
const std::vector<Rule>& rules() {
  static const std::vector<Rule> all = [] {
    std::vector<Rule> made;
    const auto add = [&](const char* name, const char* pattern, const char* change) {
      made.push_back({name, std::regex(pattern), change});
    };
    add("negated condition", R"(^( +(?:\} else )?if \()(?!constexpr)(.*)(\) \{)$)", "$1!($2)$3");
    add("moved bound", R"(^( +.*\w\)?) < (\w.*)$)", "$1 <= $2");
    add("moved bound", R"(^( +.*\w\)?) <= (\w.*)$)", "$1 < $2");
    add("moved bound", R"(^( +.*\w\)?) > (\w.*)$)", "$1 >= $2");
    add("moved bound", R"(^( +.*\w\)?) >= (\w.*)$)", "$1 > $2");
    add("one less", R"(^( +.*\w\)?) \+ 1\b(.*)$)", "$1$2");
    add("one more", R"(^( +.*\w\)?) - 1\b(.*)$)", "$1$2");
    add("left out", R"(^( +)(?:co_await )?[a-z_][\w.>-]*(?:\(.*\)| [-+]?= .*);$)", "$1;");
    add("left out", R"(^( +)(?:\+\+|--)[a-z_][\w.>-]*;$)", "$1;");
    add("exchanged arguments", R"(^( +.*\w\()([a-z_][\w.>-]*), ([a-z_][\w.>-]*)(\).*)$)",
        "$1$3, $2$4");
    add("min for max", R"(^( +.*(?:std::|Math\.))max\b(.*)$)", "$1min$2");
    add("max for min", R"(^( +.*(?:std::|Math\.))min\b(.*)$)", "$1max$2");
    add("and for or", R"(^( +.*) \|\| (.*)$)", "$1 && $2");
    add("or for and", R"(^( +.*) && (.*)$)", "$1 || $2");
    return made;
  }();
  return all;
}

// Lines on which a change says nothing about the program: comments, texts, declarations, and
// probes, which never decide anything.
bool may_change(const std::string& line) {
  constexpr std::array kNot{"//",       "\"",      "probe::", "constexpr", "static_assert",
                            "template", "return;", "using ",  "friend ",   "operator"};
  return std::ranges::none_of(kNot, [&](const char* part) { return line.find(part) != line.npos; });
}

Lines lines_of(const std::string& text) {
  Lines lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) {
    lines.push_back(std::move(line));
  }
  return lines;
}

bool occurs_once(const std::string& text, const std::string& part) {
  const std::size_t first = text.find(part);
  return first != text.npos && text.find(part, first + 1) == text.npos;
}

// The line with as many lines before it as make it unique. Null: the whole beginning is not enough.
std::optional<Mutant> with_context(const std::string& text, const Lines& lines, std::size_t at,
                                   const std::string& changed) {
  Mutant mutant;
  mutant.search = lines[at] + "\n";
  mutant.replace = changed + "\n";
  for (std::size_t before = at; !occurs_once(text, mutant.search); --before) {
    if (before == 0) {
      return std::nullopt;
    }
    mutant.search = lines[before - 1] + "\n" + mutant.search;
    mutant.replace = lines[before - 1] + "\n" + mutant.replace;
  }
  return mutant;
}

}  // namespace

std::vector<Mutant> mutants_of(const std::string& file, const std::string& text) {
  const Lines lines = lines_of(text);
  std::vector<Mutant> mutants;
  bool in_invariant = false;  // a wrong one would be caught, and show nothing
  for (std::size_t at = 0; at < lines.size(); ++at) {
    in_invariant = lines[at].find(" invariant(") != std::string::npos ||
                   (in_invariant && !lines[at - 1].ends_with(");"));
    if (in_invariant || !may_change(lines[at])) {
      continue;
    }
    for (const Rule& rule : rules()) {
      const std::string changed = std::regex_replace(lines[at], rule.pattern, rule.change,
                                                     std::regex_constants::format_first_only);
      std::optional<Mutant> mutant =
          changed == lines[at] ? std::nullopt : with_context(text, lines, at, changed);
      if (mutant) {
        mutant->file = file;
        mutant->line = at + 1;
        mutant->rule = rule.name;
        mutants.push_back(std::move(*mutant));
      }
    }
  }
  return mutants;
}

std::vector<Mutant> choose(const std::vector<Mutant>& all, std::size_t count, std::uint64_t seed) {
  const simnet::StreamKey stream = simnet::StreamKey(seed).child("mutants");
  std::multimap<std::uint64_t, const Mutant*> by_chance;
  for (const Mutant& mutant : all) {
    const simnet::StreamKey own = stream.child(mutant.file).child(mutant.search);
    by_chance.emplace(own.child(mutant.replace).at(0), &mutant);
  }
  std::vector<Mutant> chosen;
  for (auto it = by_chance.begin(); it != by_chance.end() && chosen.size() < count; ++it) {
    chosen.push_back(*it->second);
  }
  return chosen;
}

}  // namespace traces
