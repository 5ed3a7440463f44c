#include "tests/switches/guards.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <stdexcept>

namespace switches {
namespace {

struct Condition {
  const Guard* guard = nullptr;
  std::size_t size = 0;
};

[[noreturn]] void refuse_guard(const Guard& guard, const std::string& why) {
  throw std::runtime_error("guard " + guard.id + ": " + why);
}

// The further argument of guard().
std::string switches_of(const std::vector<Case>& cases) {
  std::string text;
  for (const Case& each : cases) {
    text += text.empty() ? ", " : " || ";
    text += "(::switches::bug_is_on(\"" + each.id + "\") && (" + each.only_if + "))";
  }
  return text;
}

}  // namespace

std::vector<Guard> guards_in(const nlohmann::json& catalogue, const std::string& file) {
  std::vector<Guard> guards;
  for (const nlohmann::json& entry : catalogue.at("guards")) {
    if (entry.at("file") != file) {
      continue;
    }
    const std::string id = entry.at("id");
    if (!entry.contains("case_of")) {
      guards.push_back({.id = id, .code = entry.at("code"), .acts_if = entry.at("acts_if")});
    } else if (!guards.empty() && entry.at("case_of") == guards.back().id) {
      guards.back().cases.push_back({.id = id, .only_if = entry.at("only_if")});
    } else {
      throw std::runtime_error("case " + id + ": expected it after its guard, with the same file");
    }
  }
  return guards;
}

std::string with_guards(const std::string& path, const std::string& source,
                        const std::vector<Guard>& guards) {
  std::multimap<std::size_t, Condition> conditions;  // by where they begin
  for (const Guard& guard : guards) {
    std::string code = guard.code;
    if (std::erase(code, '@') != 2) {
      refuse_guard(guard, "expected two @ in its code");
    }
    const std::size_t at = source.find(code);
    if (at == std::string::npos || at != source.rfind(code)) {
      refuse_guard(guard, "expected its code exactly once in " + path);
    }
    const std::size_t begin = guard.code.find('@');
    conditions.emplace(at + begin, Condition{&guard, guard.code.rfind('@') - begin - 1});
  }
  std::string copy = "#include \"tests/switches/guard.h\"\n#line 1 \"" + path + "\"\n";
  std::size_t done = 0;
  for (const auto& [begin, condition] : conditions) {
    if (begin < done) {
      refuse_guard(*condition.guard, "its condition overlaps another in " + path);
    }
    copy.append(source, done, begin - done);
    copy += "::switches::guard<\"guard." + condition.guard->id + "\">(static_cast<bool>(";
    copy.append(source, begin, condition.size);
    copy += condition.guard->acts_if ? "), true" : "), false";
    copy += switches_of(condition.guard->cases) + ")";
    done = begin + condition.size;
  }
  return copy.append(source, done);
}

}  // namespace switches
