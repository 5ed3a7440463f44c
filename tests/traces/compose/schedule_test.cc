// The schedules of serial runs. checks_test.cc judges whole runs by them.
#include "traces/compose/checks/schedule.h"

#include <gtest/gtest.h>

namespace compose {
namespace {

Scheduled writer(std::int64_t sent_us, std::int64_t written_us) {
  Scheduled request;
  request.sent_us = sent_us;
  request.ended_us = request.effect_us = written_us;
  request.first_write_us = request.last_write_us = written_us;
  request.has_written = true;
  return request;
}

TEST(ReversedWriters, ThoseThatWaitedTogetherTakeEffectInTheOppositeOrder) {
  const Schedule reversed =
      with_writers_reversed({writer(100, 1000), writer(200, 1010), writer(300, 1020)});
  EXPECT_LT(reversed[2].effect_us, reversed[1].effect_us);
  EXPECT_LT(reversed[1].effect_us, reversed[0].effect_us);
  EXPECT_GE(reversed[2].effect_us, reversed[2].sent_us);
}

TEST(ReversedWriters, NoneComesBeforeOneThatHadEndedWhenItWasSent) {
  const Schedule reversed =
      with_writers_reversed({writer(100, 500), writer(200, 1000), writer(600, 1100)});
  EXPECT_LT(reversed[1].effect_us, reversed[0].effect_us);
  EXPECT_LT(reversed[0].effect_us, reversed[2].effect_us);
}

}  // namespace
}  // namespace compose
