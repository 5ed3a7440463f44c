// How far an aimed search is.
#include <gtest/gtest.h>

#include "traces/search/aimed/coverage.h"

namespace {

TEST(AimedProgress, CountsWhatEndsTheSearchFirst) {
  const aim::Coverage coverage{.aims = 4000, .tried = 100, .runs = 50};
  EXPECT_EQ(aim::progress_of(coverage, 200).done, 50U);
  EXPECT_EQ(aim::progress_of(coverage, 200).total, 200U);
  EXPECT_EQ(aim::progress_of(coverage, UINT64_MAX).done, 100U);
  EXPECT_EQ(aim::progress_of(coverage, UINT64_MAX).total, 4000U);
}

}  // namespace
