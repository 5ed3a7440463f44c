#include "system/lottery/web/shop.h"

#include <gtest/gtest.h>

#include "system/lottery/protocol/calendar.h"
#include "system/lottery/rules/prize_check.h"
#include "system/lottery/web/forms.h"

namespace lottery {
namespace {

TEST(Odds, AreWhatOneTicketOfEachNumberWins) {
  Calendar calendar = six_digits(60'000'000);
  calendar.game.tiers.push_back({"first", 2, 300, 0});
  const PrizeCheck check(calendar.game, {9, 9, 9, 9, 9, 9});
  std::vector<std::int64_t> winning(calendar.game.tiers.size());
  std::int64_t prizes = 0;
  for (std::int64_t number = kNumbers; number < 2 * kNumbers; ++number) {
    for (const std::int64_t tier : check.tiers_of(1, std::to_string(number).substr(1))) {
      ++winning.at(static_cast<std::size_t>(tier));
      prizes += calendar.game.tiers.at(static_cast<std::size_t>(tier)).amount;
    }
  }
  const Odds odds = odds_of(calendar.game, calendar.price);
  EXPECT_EQ(odds.winning, winning);
  EXPECT_EQ(odds.paid_out_permille, prizes * 1000 / (kNumbers * calendar.price));
}

TEST(Amounts, AreReadAsPeopleTypeThem) {
  for (const char* text : {"12.5", "12.50", " 12,50 "}) {
    EXPECT_EQ(amount_in(text), 1250) << text;
  }
  EXPECT_EQ(amount_in("0"), 0);
  for (const char* text : {"", ".", "-1", "1,000", "1.2.3", "1e3", "99999999999"}) {
    EXPECT_EQ(amount_in(text), std::nullopt) << text;
  }
}

}  // namespace
}  // namespace lottery
