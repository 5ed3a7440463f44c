// S85 on what a client reports, beside what the provider's journal says.
#include <gtest/gtest.h>

#include "system/lottery/protocol/contract_events.h"
#include "system/lottery/protocol/restore_events.h"
#include "tests/properties/checkers/stage.h"

namespace properties::client_is_truthful_test {
namespace {

using Rows = std::vector<lottery::BankMoved>;

lottery::BankMoved row(const char* kind, const char* key, const char* object,
                       std::int64_t amount = 100) {
  return {1, kind, key, "p0.1", amount, 0, std::string(kind) + object, object};
}

lottery::ContractCallEnded look(const char* kind, const char* standing, const char* object = "") {
  return {.call = "look",
          .kind = kind,
          .key = "own",
          .reference = "p0.1",
          .amount = 100,
          .stored_object = "",
          .standing = standing,
          .object = object};
}

bool holds(const Rows& before, const lottery::ContractCallEnded& call, const Rows& during = {},
           const Rows& after = {}) {
  Stage stage;
  const auto emit = [&](const Rows& rows) {
    for (const lottery::BankMoved& each : rows) {
      stage.emit(each);
    }
  };
  stage.emit(lottery::NeighbourPays{"p0.1", true});
  stage.emit(lottery::ContractCallBegan{"p0.1"});
  emit(before);
  stage.emit(lottery::ContractCallBegan{"p0.1"});
  emit(during);
  stage.emit(call);
  emit(after);
  return stage.oracle.property("S85").holds();
}

TEST(ClientIsTruthful, APayoutIsAbsentOnlyIfItWasNotMadeBeforeTheCall) {
  const Rows made{row("payout", "own", "tr_1")};
  EXPECT_FALSE(holds(made, look("payout", "absent")));
  EXPECT_TRUE(holds({}, look("payout", "absent"), made));
}

TEST(ClientIsTruthful, APayoutThatHasFailedIsNeverMade) {
  const Rows made{row("payout", "own", "tr_1")};
  EXPECT_TRUE(holds({}, look("payout", "failed")));
  EXPECT_FALSE(holds(made, look("payout", "failed")));
  EXPECT_FALSE(holds({}, look("payout", "failed"), {}, made));
}

TEST(ClientIsTruthful, OnlyAWholeRefundByHandStandsForTheLotterys) {
  const lottery::ContractCallEnded call = look("refund", "succeeded", "re_1");
  EXPECT_TRUE(holds({row("refund", "", "re_1")}, call));
  EXPECT_FALSE(holds({row("refund", "", "re_1", 50)}, call));
}

TEST(ClientIsTruthful, AFailedRefundHidesNoGoodOne) {
  Rows rows{row("refund", "own", "re_1"), row("refund_failure", "own", "re_1")};
  EXPECT_TRUE(holds(rows, look("refund", "failed", "re_1")));
  rows.push_back(row("refund", "", "re_2"));
  EXPECT_FALSE(holds(rows, look("refund", "failed", "re_1")));
}

TEST(ClientIsTruthful, ARefundIsMadeOnceAlthoughItsRowMayBeToldAgain) {
  const lottery::BankMoved first = row("refund", "own", "re_1");
  EXPECT_TRUE(holds({first, first}, look("refund", "unknown")));
  EXPECT_FALSE(holds({first, row("refund", "own", "re_2")}, look("refund", "unknown")));
}

TEST(ClientIsTruthful, WhatTheProviderHasAnsweredIsKnown) {
  lottery::ContractCallEnded call = look("refund", "unknown");
  call.is_answered = true;
  EXPECT_FALSE(holds({}, call));
}

TEST(ClientIsTruthful, NoRowOfTheListIsMissed) {
  Stage stage;
  stage.emit(lottery::ContractCallBegan{"p0.1"});
  stage.emit(lottery::ContractListRead{"forwards", {"txn_1"}, {"txn_1", "txn_2"}});
  EXPECT_TRUE(stage.oracle.property("S85").holds());
  stage.emit(lottery::ContractListRead{"forwards", {"txn_2", "txn_1"}, {"txn_1"}});
  EXPECT_FALSE(stage.oracle.property("S85").holds());
}

}  // namespace
}  // namespace properties::client_is_truthful_test
