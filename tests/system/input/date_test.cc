#include "system/input/date.h"

#include <gtest/gtest.h>

namespace {

using namespace std::chrono_literals;

constexpr std::chrono::seconds kNoon(1'803'902'400);  // 2027-03-01T12:00:00Z

TEST(Date, IsReadAsPeopleAndDatabasesWriteIt) {
  EXPECT_EQ(input::parse_date("2027-03-01"), kNoon - 12h);
  EXPECT_EQ(input::parse_date("2027-03-01 12:00"), kNoon);
  EXPECT_EQ(input::parse_date("2027-03-01t12:00:00z"), kNoon);
  EXPECT_EQ(input::parse_date("2027-03-01 12:00:05.25+00"), kNoon + 5250ms);
  EXPECT_EQ(input::parse_date("2027-03-01T12:00:00.123456789-02:30"), kNoon + 150min + 123456us);
}

TEST(Date, AnythingElseIsRefused) {
  for (const char* const text : {"", "2027-02-29", "2027-3-1", "2027-03-01T24:00", "2027-03-01T12",
                                 "2027-03-01T12:00+2", "2027-03-01 12:00 or so"}) {
    EXPECT_EQ(input::parse_date(text), std::nullopt) << text;
  }
}

}  // namespace
