#include "tests/switches/guards.h"

#include <algorithm>
#include <map>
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

}  // namespace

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
    copy += condition.guard->acts_if ? "), true)" : "), false)";
    done = begin + condition.size;
  }
  return copy.append(source, done);
}

}  // namespace switches
