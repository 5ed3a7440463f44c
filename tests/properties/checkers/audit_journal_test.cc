// S30 on a paper ledger.
#include "tests/properties/checkers/stage.h"

namespace properties {
namespace {

class AuditJournalTest : public ::testing::Test {
 protected:
  AuditJournalTest() {
    stage.buy();  // one notification: it is confirmed
    stage.apply({lottery::CloseDraw{"d"}});
  }
  void keep(std::int64_t sequence, const std::string& more = "") {
    const TableRow& row = *stage.rules.outbox().row(sequence);
    stage.emit(lottery::NotificationKept{sequence, row[1], row[2], row[3] + more});
  }
  Stage stage;
};

TEST_F(AuditJournalTest, AllInOrderAndTheLastOneAgain) {
  keep(1);
  keep(1);
  keep(2);
  stage.apply({lottery::AckOutbox{"auditor", 2}});
  EXPECT_FALSE(stage.violates("S30")) << stage.failures();
}

TEST_F(AuditJournalTest, AGapIsAViolation) {
  keep(2);
  EXPECT_TRUE(stage.violates("S30"));
}

TEST_F(AuditJournalTest, AnotherTextIsAViolation) {
  keep(1, " ");
  EXPECT_TRUE(stage.violates("S30"));
}

TEST_F(AuditJournalTest, AcknowledgingWhatWasNotWrittenIsAViolation) {
  keep(1);
  stage.apply({lottery::AckOutbox{"somebody-else", 2}});
  EXPECT_FALSE(stage.violates("S30")) << stage.failures();
  stage.apply({lottery::AckOutbox{"auditor", 2}});
  EXPECT_TRUE(stage.violates("S30"));
}

}  // namespace
}  // namespace properties
