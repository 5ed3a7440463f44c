// The line of progress claims no more than is known.
#include "traces/terminal/progress.h"

#include <gtest/gtest.h>

namespace progress_test {
namespace {

TEST(ProgressText, NeverCallsWorkDoneThatGoesOn) {
  EXPECT_EQ(terminal::progress_text(0, 4, "0 runs", 10), "  0 %  0 runs  ETA unknown");
  EXPECT_EQ(terminal::progress_text(0, 0, "starting db", 12), " 12 s  starting db");
  EXPECT_EQ(terminal::progress_text(1, 4, "1 runs", 10), " 25 %  1 runs  ETA 30 s");
  EXPECT_EQ(terminal::progress_text(999, 1000, "999 runs", 999), " 99 %  999 runs  ETA 1 s");
  EXPECT_EQ(terminal::progress_text(70, 60, "0 runs", 70), " 99 %  0 runs  finishing");
}

}  // namespace
}  // namespace progress_test
