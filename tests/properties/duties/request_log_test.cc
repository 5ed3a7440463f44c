// S46 on paper.
#include "tests/properties/duties/duty_test.h"

namespace properties {
namespace {

using RequestLogTest = DutyTest;

TEST_F(RequestLogTest, TheLogHasTheStatusThatTheUserGot) {
  stage.emit(traffic::ServersKnown{"edge", {"a"}, {0}, {}});
  stage.emit(lottery::RequestServed{"edge", "ann", "k", "/v1/holds", 409});
  for (const std::int64_t status : {409, 404}) {
    EXPECT_EQ(stage.complaint("S46"), "");
    stage.emit(lottery::ClientReplied{"ann", "hold", "k", status, "{}", 0});
  }
  EXPECT_EQ(stage.complaint("S46"), "ann is answered 404 to hold k, and no edge has logged that");
}

}  // namespace
}  // namespace properties
