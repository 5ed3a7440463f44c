// What buyers can choose: a number of which few copies are left, numbers of their own, or luck.
#include "system/lottery/rules/stock.h"

#include <gtest/gtest.h>

#include <set>

#include "tests/system/lottery/rules/drawn.h"

namespace {

using namespace lottery_test;

Reply hold(LedgerDriver& ledger, const std::string& choice, std::int64_t count = 1) {
  return ledger.run(
      Hold{"ann", std::to_string(ledger.state.applied_index()), "d", choice, count, 0});
}

TEST(Stock, EachNumberHasCopiesOfItsOwn) {
  LedgerDriver ledger;
  ledger.run(opening_of("d", numbered(), 2));
  EXPECT_EQ(hold(ledger, "004711").status, 201);
  const Reply last = hold(ledger, "004711");
  EXPECT_EQ(purchase_of(last).sku, "004711");
  EXPECT_EQ(error_of(hold(ledger, "004711")), "sold_out");
  EXPECT_EQ(hold(ledger, "004712", 2).status, 201);
  ledger.cancel(purchase_of(last).purchase, "c");
  EXPECT_EQ(hold(ledger, "004711").status, 201);
  for (const char* wrong : {"4711", "00471x", "1000000", "", "s"}) {
    EXPECT_EQ(error_of(hold(ledger, wrong)), "not_found") << wrong;
  }
  EXPECT_EQ(ledger.state.draw("d")->available, 2'000'000);
}

TEST(Stock, LuckFindsANumberThatIsFree) {
  LedgerDriver ledger;
  ledger.run(opening_of("d", numbered(), 1));
  std::set<std::string> numbers;
  for (int i = 0; i < 20; ++i) {
    numbers.insert(purchase_of(hold(ledger, "lucky")).sku);
  }
  EXPECT_EQ(numbers.size(), 20U);
  EXPECT_EQ(error_of(hold(ledger, "lucky", 2)), "sold_out");
}

TEST(Stock, PicksAreDifferentNumbersInOrder) {
  LedgerDriver ledger;
  ledger.run(opening_of("d", pick()));
  EXPECT_EQ(hold(ledger, "3-9").status, 201);
  EXPECT_EQ(hold(ledger, "lucky").status, 201);
  for (const char* wrong :
       {"9-3", "3-3", "3-10", "0-3", "3", "3-4-5", "03-4", "3-", "-3-4", "3--4"}) {
    EXPECT_EQ(error_of(hold(ledger, wrong)), "not_found") << wrong;
  }
}

}  // namespace
