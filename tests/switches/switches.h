// Puts planted bugs into a copy of a source, each behind a switch. The body of a function with a
// bug stands in the copy once for each of its bugs and once unchanged, and bug_is_on() chooses
// among them at each call. So a bug may be any change within one body that compiles. The same is
// done with the value of a variable outside of functions.
#pragma once

#include <string>
#include <vector>

namespace switches {

struct Change {
  std::string id;
  std::string search;  // occurs once in the source
  std::string replace;
};

// `path`: of the source, which the copy names in `#line` so that every line keeps its place.
// Errors: std::runtime_error that names the bug, if its text does not occur exactly once, or if it
// changes nothing or something outside one such body or value.
std::string with_switches(const std::string& path, const std::string& source,
                          const std::vector<Change>& changes);

}  // namespace switches
