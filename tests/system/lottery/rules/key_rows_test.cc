#include "system/lottery/rules/key_rows.h"

#include <gtest/gtest.h>

#include <string>

namespace {

using lottery::KeyRows;

const auto kAny = [](std::int64_t) { return true; };

TEST(KeyRows, FindsEachKeyAmongMany) {
  constexpr std::int64_t kKeys = 20'000;
  KeyRows rows;
  EXPECT_FALSE(rows.find(KeyRows::hash("0"), kAny).has_value());
  for (std::int64_t row = 0; row < kKeys; ++row) {
    rows.add(KeyRows::hash(std::to_string(row)), row);
  }
  for (std::int64_t row = 0; row < kKeys; ++row) {
    EXPECT_EQ(rows.find(KeyRows::hash(std::to_string(row)), kAny), row);
  }
  EXPECT_FALSE(rows.find(KeyRows::hash(std::to_string(kKeys)), kAny).has_value());
}

// Two keys with one hash look to the table like one key that was added twice.
TEST(KeyRows, KeysWithOneHashAreToldApartByTheirRows) {
  const std::uint64_t kHash = KeyRows::hash("key");
  KeyRows rows;
  for (const std::int64_t row : {7, 8, 9}) {
    rows.add(kHash, row);
  }
  for (const std::int64_t row : {9, 7, 8}) {
    EXPECT_EQ(rows.find(kHash, [&](std::int64_t asked) { return asked == row; }), row);
  }
  std::string asked;
  EXPECT_FALSE(rows.find(kHash,
                         [&](std::int64_t row) {
                           asked += std::to_string(row);
                           return false;
                         })
                   .has_value());
  EXPECT_EQ(asked, "789");
}

}  // namespace
