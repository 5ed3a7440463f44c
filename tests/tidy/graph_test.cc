#include "tests/tidy/graph.h"

#include <gtest/gtest.h>

namespace tidy {
namespace {

File including(const std::string& path, const std::string& header) {
  return {.path = path, .text = "#include \"" + header + "\"\n"};
}

TEST(IncludeGraph, OfTheTreeHasNoCycle) {
  const Findings cycles = check_cycles(tree());
  EXPECT_TRUE(cycles.empty()) << join(cycles);
  const Findings upwards = check_layers(tree());
  EXPECT_TRUE(upwards.empty()) << join(upwards);
}

TEST(IncludeGraph, ACycleIsNamedByItsIncludes) {
  std::vector<File> files = {including("traces/a/x.cc", "traces/b/y.h"),
                             including("traces/b/y.h", "traces/c/z.h")};
  EXPECT_EQ(check_cycles(files), Findings{});
  files.push_back(including("traces/c/z.cc", "traces/a/x.h"));
  EXPECT_EQ(check_cycles(files), Findings{"a cycle of directories:\n"
                                          "  traces/a/x.cc includes traces/b/y.h\n"
                                          "  traces/b/y.h includes traces/c/z.h\n"
                                          "  traces/c/z.cc includes traces/a/x.h"});
}

TEST(IncludeGraph, ADirectoryAndOneBelowItCanFormACycle) {
  EXPECT_EQ(check_cycles({including("traces/a/x.cc", "traces/a/b/y.h"),
                          including("traces/a/b/y.cc", "traces/a/x.h")})
                .size(),
            1U);
}

TEST(IncludeGraph, TwoDirectoriesCanFormACycleThroughThoseBelowThem) {
  EXPECT_EQ(check_cycles({including("traces/a/high/x.cc", "traces/b/y.h"),
                          including("traces/b/y.cc", "traces/a/low/z.h")})
                .size(),
            1U);
}

TEST(IncludeGraph, ALowerLayerMayNotIncludeAHigherOne) {
  EXPECT_EQ(check_layers({including("properties/engine/x.cc", "traces/story/story.h")}).size(), 1U);
  EXPECT_EQ(check_layers({including("traces/story/x.cc", "properties/engine/y.h")}).size(), 0U);
}

}  // namespace
}  // namespace tidy
