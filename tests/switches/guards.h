// Wraps the conditions of guards (properties/guards.json) in a copy of a source, so that each can
// be counted and switched off (guard.h).
#pragma once

#include <string>
#include <vector>

namespace switches {

struct Guard {
  std::string id;
  std::string code;  // occurs once in the source, but for the two @ around the condition
  bool acts_if = true;
};

// `path`: of the source, which the copy names in `#line`.
// Errors: std::runtime_error that names the guard, if its code is not as above, or if its condition
// overlaps another.
std::string with_guards(const std::string& path, const std::string& source,
                        const std::vector<Guard>& guards);

}  // namespace switches
