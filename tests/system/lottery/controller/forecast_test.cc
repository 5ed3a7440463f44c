// Forecasts, on paper and against real draws.
#include "system/lottery/controller/forecast.h"

#include <gtest/gtest.h>

#include "system/lottery/controller/logarithm.h"
#include "tests/system/lottery/controller/back_test.h"

namespace lottery_test {
namespace {

using lottery::PastDraw;

TEST(Logarithm, IsThatOfTheNumberAndBack) {
  EXPECT_EQ(lottery::log2_of(1), 0);
  EXPECT_EQ(lottery::log2_of(1024), 10 * lottery::kOne);
  EXPECT_NEAR(static_cast<double>(lottery::log2_of(1'000'000)) / lottery::kOne, 19.93157, 1e-4);
  for (const std::int64_t x : {1, 2, 3, 10, 999, 1'000'000, 400'000'000}) {
    const std::int64_t back = lottery::power_of_2(lottery::log2_of(static_cast<std::uint64_t>(x)));
    EXPECT_NEAR(static_cast<double>(back), static_cast<double>(x), static_cast<double>(x) / 10'000);
  }
}

TEST(Forecast, ARecordJackpotIsExtrapolated) {
  std::vector<PastDraw> past;
  for (const std::int64_t jackpot : {100, 140, 120, 200, 160, 330, 250}) {
    past.push_back({jackpot * 1'000'000, jackpot * 3});
  }
  const std::int64_t expected = lottery::forecast_demand(past, 1, 1'000'000'000);
  EXPECT_NEAR(static_cast<double>(expected), 3000, 600);
}

TEST(Forecast, WeekdaysHaveTheirHabits) {
  std::vector<PastDraw> past;
  for (int week = 0; week < 6; ++week) {
    for (const std::int64_t demand : {1000, 1500, 3000}) {
      past.push_back({1, demand});
    }
  }
  past.push_back({1, 1000});
  EXPECT_NEAR(static_cast<double>(lottery::forecast_demand(past, 3, 1)), 1500, 20);
}

TEST(Forecast, WithTooFewDrawsTheNewestCounts) {
  EXPECT_EQ(lottery::forecast_demand({{5, 70}}, 1, 100), 70);
  EXPECT_EQ(lottery::forecast_demand({{5, 70}, {5, 90}, {5, 80}, {5, 60}, {5, 75}}, 3, 100), 75);
}

// On the last 30 of 61 draws: the draw before errs by 5.2 %, the same weekday of the week before by
// 1.3 %.
TEST(Forecast, BeatsTheSimpleOnesOnRealDraws) {
  const std::vector<RealDraw> draws = real_draws();
  ASSERT_EQ(draws.size(), 61u);
  const std::int64_t ours = error_of(draws, Method::ours);
  RecordProperty("error_thousandths_of_a_percent", static_cast<int>(ours));
  EXPECT_LT(ours, error_of(draws, Method::last_week));
  EXPECT_LT(ours, error_of(draws, Method::last_value));
  EXPECT_LT(ours, 1300);
}

}  // namespace
}  // namespace lottery_test
