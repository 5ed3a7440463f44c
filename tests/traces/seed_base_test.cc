// The first seed of a campaign of a program that does not know its commit, such as a trial.
#include <gtest/gtest.h>

#include <cstdlib>

#include "properties/engine/processes/this_program.h"

namespace {

// Changes the environment, so it needs a process of its own.
[[noreturn]] void exit_with_seed_base_in_ci() {
  setenv("CI", "true", 1);
  setenv("GITHUB_SHA", "00000000002a1234567890123456789012345678", 1);
  std::_Exit(terminal::new_seed_base("") == 0x2a ? EXIT_SUCCESS : EXIT_FAILURE);
}

TEST(SeedBase, FollowsFromTheCommitThatCiNames) {
  EXPECT_EXIT(exit_with_seed_base_in_ci(), testing::ExitedWithCode(EXIT_SUCCESS), "");
}

}  // namespace
