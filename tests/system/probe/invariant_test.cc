#include "system/probe/invariant.h"

#include <gtest/gtest.h>

#include <fstream>

#include "system/serve/commands/stop.h"
#include "tests/support/directories.h"

namespace {

TEST(Invariant, ABrokenOneNamesItsTextAndPlace) {
  invariant(implies(false, false), "nothing follows from what is false");
  const std::string place = "tests/system/probe/invariant_test.cc:" + std::to_string(__LINE__ + 2);
  try {
    invariant(implies(true, false), "two is less than one");
    FAIL();
  } catch (const probe::BrokenInvariant& broken) {
    EXPECT_EQ(broken.what(), "invariant broken at " + place + ": two is less than one");
  }
}

void write_and_break(const std::string& path) {
  cli::stop_on_broken_invariants();
  std::ofstream file(path);
  file << "before" << std::flush << " and what a destructor would write";
  invariant(false, "all is well");
}

TEST(InvariantDeathTest, AServerStopsWithoutWritingAnythingMore) {
  const std::string path = support::build_directory() + "/invariant_test.txt";
  EXPECT_EXIT(write_and_break(path), testing::ExitedWithCode(5),
              "invariant broken at .*: all is well");
  std::string text;
  std::getline(std::ifstream(path), text);
  EXPECT_EQ(text, "before");
}

}  // namespace
