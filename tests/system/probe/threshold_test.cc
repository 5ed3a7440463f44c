#include "system/probe/threshold.h"

#include <gtest/gtest.h>

#include <stdexcept>

namespace probe {
namespace {

const Threshold<int> kTestRows{"test.rows", 100, {1, 4}};

TEST(Threshold, HasTheValueOfTheInnermostScope) {
  {
    const ThresholdScope outer(ThresholdValues{{"test.rows", 3}});
    {
      const ThresholdScope inner(ThresholdValues{{"test.rows", 1}});
      EXPECT_EQ(kTestRows.get(), 1);
    }
    EXPECT_EQ(kTestRows.get(), 3);
  }
  EXPECT_EQ(kTestRows.get(), 100);
}

TEST(Threshold, AScopeWithAnUnknownNameChangesNothing) {
  const ThresholdValues values{{"test.rows", 3}, {"test.unknown", 1}};
  EXPECT_THROW(ThresholdScope{values}, std::out_of_range);
  EXPECT_EQ(kTestRows.get(), 100);
}

TEST(Threshold, ANameIsGivenOnce) {
  EXPECT_THROW(Threshold<int>("test.rows", 5, {1, 2}), std::logic_error);
}

}  // namespace
}  // namespace probe
