// L16 on paper.
#include "tests/properties/duties/duty_test.h"

namespace properties {
namespace {

class ShieldingTest : public DutyTest {
 protected:
  void asks(const std::string& edge, const std::string& target, std::int64_t watermark = 0) {
    stage.emit(lottery::RequestPassedOn{edge, 1, "GET", target, watermark});
  }
};

TEST_F(ShieldingTest, EachEdgeAsksForTheScriptOnce) {
  asks("east", "/assets/page.js");
  asks("west", "/assets/page.js");
  EXPECT_EQ(stage.complaint("L16"), "");
  asks("east", "/assets/page.js");
  EXPECT_EQ(stage.complaint("L16"), "east asks again for /assets/page.js");
}

TEST_F(ShieldingTest, AResultIsKeptForASecondUnlessAReaderHasSeenMore) {
  asks("east", "/v1/results/d");
  pass(3);
  asks("east", "/v1/results/d");
  asks("east", "/v1/results/d", 7);
  EXPECT_EQ(stage.complaint("L16"), "");
  asks("east", "/v1/results/d");
  EXPECT_EQ(stage.complaint("L16"),
            "east asks an app server for /v1/results/d, which it has asked for 0 ms ago");
}

}  // namespace
}  // namespace properties
