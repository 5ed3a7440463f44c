#include "tests/switches/bug_is_on.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <initializer_list>
#include <string>

#ifdef DRAWPROOF_PAST_INVARIANTS
#include "system/probe/invariant.h"
#endif

namespace switches {
namespace {

// With another name the program would have no bug, and whoever looks for one would be misled.
std::string chosen_bug() {
  std::array<char, PATH_MAX + 1>
      path{};  // read_symlink() would call lstat(), which fails in a guest
  const bool is_read = ::readlink("/proc/self/exe", path.data(), PATH_MAX) > 0;
  const std::string name = std::filesystem::path(is_read ? path.data() : "").filename();
  const std::string id = name.substr(name.find('-') + 1);
  const std::initializer_list<std::string_view> known{DRAWPROOF_BUG_IDS};
  if (std::ranges::find(known, id) == known.end()) {
    std::fprintf(stderr, "%s: expected a name that ends in a planted bug, such as drawproof-%s\n",
                 name.c_str(), std::string(*known.begin()).c_str());
    std::_Exit(2);
  }
#ifdef DRAWPROOF_PAST_INVARIANTS
  if (std::getenv("DRAWPROOF_INVARIANTS") ==
      nullptr) {  // NOLINT(concurrency-mt-unsafe): before main()
    probe::on_broken_invariant([](const std::string& /*message*/) {});
  }
#endif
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
