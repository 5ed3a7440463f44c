// A ledger of paper in a world without faults, whose time passes only when the test says so.
#pragma once

#include <gtest/gtest.h>

#include "system/lottery/protocol/duty_events.h"
#include "system/lottery/protocol/page_events.h"
#include "system/traffic/events.h"
#include "tests/properties/checkers/stage.h"

namespace properties {

class DutyTest : public testing::Test {
 protected:
  DutyTest() {
    stage.world.struck.clear();
    stage.seconds_per_event = 0;
  }

  // The properties notice time only at events, so there is one at the end.
  void pass(std::int64_t seconds) {
    stage.seconds += seconds;
    stage.emit(lottery::UserDone{"nobody"});
  }
  void strike() { stage.world.struck.insert(faults::Kind::partition); }

  Stage stage;
};

}  // namespace properties
