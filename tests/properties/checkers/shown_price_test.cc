// S29 on a paper ledger.
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

class ShownPriceTest : public ::testing::Test {
 protected:
  ShownPriceTest() {
    stage.apply({lottery::OpenDraw{"d", "s", 9, 201, 1'000'000'000, 60'000'000}});
    look();
  }
  void look() {
    const std::string body = stage.rules.draw_text("d", *stage.rules.draw("d"));
    stage.emit(lottery::ClientSaw{"ann", 1, 200, body, stage.rules_index});
  }
  void hold(const std::string& key, std::int64_t seen_version, std::int64_t price_told = 0) {
    stage.emit(lottery::UserIntent{"ann", key, key, 2, seen_version});
    const auto replies = stage.apply({lottery::Hold{"ann", key, "d", "s", 2, 9, seen_version}});
    std::string body = replies.at(0).body;
    if (price_told != 0) {
      body.replace(body.find("402"), 3, std::to_string(price_told));
    }
    stage.emit(
        lottery::ClientReplied{"ann", "hold", key, replies.at(0).status, body, stage.rules_index});
  }
  Stage stage;
};

TEST_F(ShownPriceTest, ThePriceShownIsFineAndARefusalToo) {
  hold("a", 1);
  stage.apply({lottery::AmendDraw{"d", 1, 333, 1'000'000'000}});
  hold("b", 1);  // refused: the draw has changed
  EXPECT_EQ(stage.oracle.property("S29").checks(), 1u);
  EXPECT_FALSE(stage.violates("S29")) << stage.failures();
}

TEST_F(ShownPriceTest, AnotherPriceIsAViolation) {
  hold("a", 1, 403);
  EXPECT_TRUE(stage.violates("S29"));
}

TEST_F(ShownPriceTest, AServerThatForgetsWhatTheBuyerSawIsNoExcuse) {
  stage.apply({lottery::AmendDraw{"d", 1, 333, 1'000'000'000}});
  stage.emit(lottery::UserIntent{"ann", "a", "a", 2, 1});
  const auto replies = stage.apply({lottery::Hold{"ann", "a", "d", "s", 2, 9, 0}});
  stage.emit(
      lottery::ClientReplied{"ann", "hold", "a", 201, replies.at(0).body, stage.rules_index});
  EXPECT_TRUE(stage.violates("S29"));
}

TEST_F(ShownPriceTest, WhoSawNothingAgreesToWhatIsAsked) {
  hold("a", 0, 999);
  EXPECT_EQ(stage.oracle.property("S29").checks(), 0u);
}

}  // namespace
}  // namespace properties
