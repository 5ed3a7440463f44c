#include "tests/switches/bug_is_on.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <initializer_list>
#include <ranges>
#include <string>
#include <vector>

#ifdef DRAWPROOF_PAST_INVARIANTS
#include "system/probe/invariant.h"
#endif

namespace switches {
namespace {

// With another name the program would have no bug, and whoever looks for one would be misled.
std::vector<std::string> chosen_bugs() {
  std::array<char, PATH_MAX + 1>
      path{};  // read_symlink() would call lstat(), which fails in a guest
  const bool is_read = ::readlink("/proc/self/exe", path.data(), PATH_MAX) > 0;
  const std::string name = std::filesystem::path(is_read ? path.data() : "").filename();
  std::vector<std::string> ids;
  for (const auto id : std::views::split(std::string_view(name).substr(name.find('-') + 1), '+')) {
    ids.emplace_back(id.begin(), id.end());
  }
  const std::initializer_list<std::string_view> known{DRAWPROOF_BUG_IDS};
  const auto is_known = [&](const std::string& id) {
    return id == kNoBug || std::ranges::count(known, id) != 0;
  };
  if (ids.empty() || !std::ranges::all_of(ids, is_known)) {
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
  return ids;
}

const std::vector<std::string>& the_bugs() {
  static const auto* const ids = new std::vector(chosen_bugs());  // outlives all threads
  return *ids;
}

[[maybe_unused]] const std::vector<std::string>& kChosenAtStart = the_bugs();

}  // namespace

bool bug_is_on(std::string_view id) { return std::ranges::count(the_bugs(), id) != 0; }

}  // namespace switches
