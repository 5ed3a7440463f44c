#include "tests/switches/bug_is_on.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <initializer_list>
#include <string>

namespace switches {
namespace {

// With another name the program would have no bug, and whoever looks for one would be misled.
std::string chosen_bug() {
  std::error_code error;
  const std::string name = std::filesystem::read_symlink("/proc/self/exe", error).filename();
  const std::string id = name.substr(name.find('-') + 1);
  const std::initializer_list<std::string_view> known{DRAWPROOF_BUG_IDS};
  if (std::ranges::find(known, id) == known.end()) {
    std::fprintf(stderr, "%s: expected a name that ends in a planted bug, such as drawproof-%s\n",
                 name.c_str(), std::string(*known.begin()).c_str());
    std::_Exit(2);
  }
  return id;
}

const std::string& the_bug() {
  static const std::string* const id = new std::string(chosen_bug());  // outlives all threads
  return *id;
}

[[maybe_unused]] const std::string& kChosenAtStart = the_bug();

}  // namespace

bool bug_is_on(std::string_view id) { return id == the_bug(); }

}  // namespace switches
