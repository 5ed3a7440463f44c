// Wraps the conditions of guards (properties/guards.json) in a copy of a source, so that each can
// be counted and switched off (guard.h).
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

namespace switches {

// One of the situations in which a guard intervenes.
struct Case {
  std::string id;
  std::string only_if;  // an expression that is valid wherever the guard's condition is
};

struct Guard {
  std::string id;
  std::string code;  // occurs once in the source, but for the two @ around the condition
  bool acts_if = true;
  std::vector<Case> cases = {};
};

// Those of that file. Errors: std::runtime_error, if a case does not follow its guard.
std::vector<Guard> guards_in(const nlohmann::json& catalogue, const std::string& file);

// `path`: of the source, which the copy names in `#line`.
// Errors: std::runtime_error that names the guard, if its code is not as above, or if its condition
// overlaps another.
std::string with_guards(const std::string& path, const std::string& source,
                        const std::vector<Guard>& guards);

}  // namespace switches
