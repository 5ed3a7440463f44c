// S37 on paper.
#include "system/lottery/protocol/curious_events.h"
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

bool is_right(std::string_view attempt, lottery::CuriousGot got) {
  got.attempt = attempt;
  Stage stage;
  stage.emit(got);
  EXPECT_EQ(stage.oracle.property("S37").checks(), 1U);
  return !stage.violates("S37");
}

lottery::CuriousGot answered(std::int64_t status, std::int64_t of_ledger, std::string body = {}) {
  return {"eve", "", "GET /", status, of_ledger, std::move(body)};
}

lottery::CuriousGot exchanged(std::string brought, std::string given) {
  return {"eve", "", "POST /v1/holds", 429, 0, "", std::move(brought), std::move(given)};
}

TEST(Refusals, EvenARefusalMustNotTellWhatBelongsToAnother) {
  const std::string_view others = lottery::attempt::kOthers;
  EXPECT_TRUE(is_right(others, answered(404, 1, R"({"error":"not_found"})")));
  EXPECT_TRUE(is_right(others, answered(503, 0)));
  EXPECT_FALSE(is_right(others, answered(202, 1)));
  EXPECT_FALSE(is_right(others, answered(409, 1, R"({"current":{"user":"ann"}})")));
}

TEST(Refusals, WhoeverTheLedgerRefusesHasComeTooFar) {
  for (const std::string_view way : {lottery::attempt::kBackDoor, lottery::attempt::kWatermark}) {
    EXPECT_TRUE(is_right(way, answered(404, 0)));
    EXPECT_FALSE(is_right(way, answered(404, 1)));
    EXPECT_FALSE(is_right(way, answered(200, 0)));
  }
}

TEST(Refusals, AForgerMayGetAPassOrAPlaceOfHisOwn) {
  EXPECT_TRUE(is_right(lottery::attempt::kPass, exchanged("9.00", "")));
  EXPECT_TRUE(is_right(lottery::attempt::kPass, exchanged("9.00", "5.ab")));
  EXPECT_FALSE(is_right(lottery::attempt::kPass, exchanged("9.00", "9.00")));
  EXPECT_FALSE(
      is_right(lottery::attempt::kPass, {"eve", "", "POST /v1/holds", 404, 1, "", "9.00"}));
  EXPECT_TRUE(is_right(lottery::attempt::kPlace, exchanged("1.00", "15.ab")));
  EXPECT_FALSE(is_right(lottery::attempt::kPlace, exchanged("1.00", "1.ab")));
}

TEST(Refusals, APlaceIsGoodAtAnotherEdge) {
  EXPECT_TRUE(is_right(lottery::attempt::kOtherEdge, exchanged("5.ab", "5.ab")));
  EXPECT_TRUE(is_right(lottery::attempt::kOtherEdge, exchanged("5.ab", "")));
  EXPECT_FALSE(is_right(lottery::attempt::kOtherEdge, exchanged("5.ab", "6.cd")));
}

TEST(Refusals, TheTagOfAnotherFileDoesNotFit) {
  EXPECT_TRUE(is_right(lottery::attempt::kTag, answered(200, 0)));
  EXPECT_FALSE(is_right(lottery::attempt::kTag, answered(304, 0)));
}

}  // namespace
}  // namespace properties
