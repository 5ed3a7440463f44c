#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <sstream>

#include "tests/tidy/tree.h"

namespace tidy {
namespace {

std::set<std::string> headers_listed_in(std::string_view path) {
  std::set<std::string> headers;
  std::istringstream lines(std::ranges::find(tree(), path, &File::path)->text);
  for (std::string line; std::getline(lines, line);) {
    if (!line.empty() && !line.starts_with('#')) {
      headers.insert(line);
    }
  }
  return headers;
}

// A release freezes what it installs, so no header is on the list without need.
TEST(InstalledHeaders, AreTheReleasedOnesAndWhatTheyInclude) {
  const std::set<std::string> installed = headers_listed_in("simnet/installed_headers.txt");
  std::set<std::string> needed = headers_listed_in("tests/e2e/released/b3eeac86/headers.txt");
  for (const std::string& header : installed) {
    // A header that has moved is installed under its released name (simnet/package.cmake).
    const auto file = std::ranges::find(tree(), resolved(header), &File::path);
    ASSERT_NE(file, tree().end()) << header;
    for (const Include& include : includes_of(*file)) {
      if (include.quoted) {
        needed.insert(include.target);
      }
    }
  }
  Findings differing;
  std::ranges::set_symmetric_difference(installed, needed, std::back_inserter(differing));
  EXPECT_TRUE(differing.empty()) << join(differing);
}

}  // namespace
}  // namespace tidy
