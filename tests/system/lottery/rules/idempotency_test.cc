#include "system/lottery/rules/idempotency.h"

#include <gtest/gtest.h>

#include "tests/system/lottery/rules/ledger_driver.h"

namespace {

using namespace lottery_test;

TEST(RequestHash, LeavesOutTheKeyAndWhatWasSeen) {
  const Hold hold{"ann", "k1", "d", "s", 2, 7};
  Hold again = hold;
  again.key = "k2";
  again.seen_available = 1;
  EXPECT_EQ(request_hash(hold), request_hash(again));
  EXPECT_EQ(request_hash(hold).size(), 32U);
}

// Otherwise a request that is repeated after an upgrade would be taken for another one.
TEST(RequestHash, IsThatOfTheFirstRelease) {
  EXPECT_EQ(request_hash(Hold{"ann", "k", "d", "s", 2, 7, 3}), "ff26ff8e30143d274e359b942f220ed9");
  EXPECT_EQ(request_hash(Pay{"ann", "k", "p1.0", "4242"}), "3dc021810314ac4108cc3397888e48f1");
  EXPECT_EQ(request_hash(Cancel{"ann", "k", "p1.0"}), "d6a8d4e7c2523f0053185b2256a2e510");
  EXPECT_EQ(request_hash(Spend{"ann", "k", "p1.0"}), "1875352a92f80edb51d89524ffb55922");
  EXPECT_EQ(request_hash(Withdraw{"ann", "k", 500, "DE02"}), "044cdbe4bf8901924d01287c9368169b");
  EXPECT_EQ(request_hash(SetLimit{"ann", "k", "losses", 7, 5}), "f176984c65a96afca1e65ddec6e15d78");
  EXPECT_EQ(request_hash(TakeBreak{"ann", "k", 1}), "6ba75f25408a138a5e62ee8b82eff691");
}

TEST(RequestHash, TellsRequestsApart) {
  const Hold hold{"ann", "k", "d", "s", 2, 0};
  Hold other = hold;
  other.count = 3;
  EXPECT_NE(request_hash(hold), request_hash(other));
  other = hold;
  other.draw = "e";
  EXPECT_NE(request_hash(hold), request_hash(other));
  EXPECT_NE(request_hash(Pay{"ann", "k", "p1.0", "1"}), request_hash(Pay{"ann", "k", "p1.0", "2"}));
  EXPECT_NE(request_hash(Cancel{"ann", "k", "p1.0"}), request_hash(Pay{"ann", "k", "p1.0", ""}));
}

class IdempotencyTest : public ::testing::Test {
 protected:
  IdempotencyTest() { ledger.open(10); }
  std::int64_t rows() { return ledger.number("SELECT count(*) FROM idempotency"); }
  LedgerDriver ledger;
};

TEST_F(IdempotencyTest, TheSameHoldIsAnsweredAgainWithoutEffect) {
  const Reply first = ledger.hold("k");
  EXPECT_EQ(first.status, 201);
  EXPECT_EQ(ledger.run(Hold{"ann", "k", "d", "s", 2, 99}), first);
  EXPECT_EQ(ledger.available(), 8);
  ledger.cancel(purchase_of(first).purchase, "c");
  EXPECT_EQ(ledger.hold("k"), first);  // the reply of then, not the state of now
}

TEST_F(IdempotencyTest, TheSameKeyTwiceInOneEntry) {
  const Hold hold{"ann", "k", "d", "s", 2, 0};
  const auto replies = ledger.apply({hold, hold});
  EXPECT_EQ(replies.at(0), replies.at(1));
  EXPECT_EQ(ledger.available(), 8);
}

TEST_F(IdempotencyTest, AnotherRequestUnderTheKeyIsRefused) {
  const Reply first = ledger.hold("k");
  const std::string row = ledger.dump();
  EXPECT_EQ(error_of(ledger.hold("k", 3)), "key_reused");
  EXPECT_EQ(ledger.cancel(purchase_of(first).purchase, "k").status, 409);
  EXPECT_EQ(ledger.available(), 8);
  EXPECT_EQ(ledger.hold("k"), first);
  EXPECT_EQ(rows(), 1);
}

TEST_F(IdempotencyTest, KeysBelongToTheirUser) {
  EXPECT_EQ(ledger.hold("k", 2, "ann").status, 201);
  EXPECT_EQ(ledger.hold("k", 3, "bob").status, 201);
  EXPECT_EQ(ledger.available(), 5);
}

// "a" + "1b" and "a1" + "b" are the same letters.
TEST_F(IdempotencyTest, WhereAUserEndsAndHisKeyBeginsMatters) {
  EXPECT_EQ(ledger.hold("1b", 2, "a").status, 201);
  EXPECT_EQ(ledger.hold("b", 3, "a1").status, 201);
  EXPECT_EQ(ledger.available(), 5);
}

TEST_F(IdempotencyTest, KeysAreFoundAgainByALedgerThatOpensTheirRows) {
  const Reply first = ledger.hold("k");
  const Reply accepted = ledger.pay(purchase_of(first).purchase, "p");
  LedgerState again(ledger.database);
  const auto run = [&](Command command) {
    return again.apply(Entry{again.applied_index() + 1, ledger.now_us, {std::move(command)}})
        .front();
  };
  EXPECT_EQ(run(Hold{"ann", "k", "d", "s", 2, 0}), first);
  EXPECT_EQ(run(Pay{"ann", "p", purchase_of(first).purchase, "4242"}), accepted);
  run(RecordCharge{purchase_of(first).purchase, "charge-" + purchase_of(first).purchase + "-1",
                   "captured"});
  EXPECT_EQ(run(Pay{"ann", "p", purchase_of(first).purchase, "4242"}).status, 200);
  EXPECT_EQ(rows(), 2);
  EXPECT_EQ(run(Hold{"ann", "k2", "d", "s", 2, 0}).status, 201);
  EXPECT_EQ(ledger.number("SELECT max(number) FROM idempotency"), 3);
}

TEST_F(IdempotencyTest, AFailedKeyStaysFailed) {
  const std::string all = ledger.held("all", 10);
  const Reply refused = ledger.hold("k");
  EXPECT_EQ(error_of(refused), "sold_out");
  ledger.cancel(all, "c");
  EXPECT_EQ(ledger.hold("k"), refused);
  EXPECT_EQ(ledger.hold("k2").status, 201);
}

TEST_F(IdempotencyTest, AnEmptyUserOrKeyIsRefusedAndNotStored) {
  EXPECT_EQ(error_of(ledger.hold("")), "bad_request");
  EXPECT_EQ(error_of(ledger.hold("k", 2, "")), "bad_request");
  EXPECT_EQ(ledger.run(Pay{"ann", "", "p", "c"}).status, 400);
  EXPECT_EQ(ledger.run(Cancel{"", "k", "p"}).status, 400);
  EXPECT_EQ(rows(), 0);
}

TEST_F(IdempotencyTest, APayInFlightIsAnsweredWithThePresentState) {
  const std::string p = ledger.held("h");
  const Reply accepted = ledger.pay(p, "k");
  EXPECT_EQ(accepted.status, 202);
  EXPECT_EQ(ledger.pay(p, "k"), accepted);
  EXPECT_EQ(ledger.view(p).attempt, 1);
  ledger.cancel(p, "c");
  const Reply abandoning = ledger.pay(p, "k");
  EXPECT_EQ(abandoning.status, 202);
  EXPECT_EQ(purchase_of(abandoning).state, "ABANDONING");
  ledger.charge(p, 1, "captured");
  EXPECT_EQ(purchase_of(ledger.pay(p, "k")).state, "REFUNDING");
  ledger.run(RecordRefund{p, "refund-" + p});
  EXPECT_EQ(error_of(ledger.pay(p, "k")), "refunded");
}

TEST_F(IdempotencyTest, ADeclinedPayStaysDeclinedWhileANewKeyTriesAgain) {
  const std::string p = ledger.held("h");
  ledger.pay(p, "k1");
  ledger.charge(p, 1, "declined");
  EXPECT_EQ(ledger.pay(p, "k1").status, 402);
  EXPECT_EQ(ledger.pay(p, "k2").status, 202);
  ledger.charge(p, 2, "captured");
  EXPECT_EQ(ledger.pay(p, "k1").status, 402);
  EXPECT_EQ(ledger.pay(p, "k2").status, 200);
}

// More keys than a row of key_hashes holds, and what comes after.
TEST_F(IdempotencyTest, EachKeyIsFoundAfterARestart) {
  constexpr int kKeys = 250;
  std::vector<Reply> replies;
  for (int i = 0; i < kKeys; ++i) {
    replies.push_back(ledger.hold("k" + std::to_string(i)));
  }
  ledger.state.commit();
  for (const bool with_hashes : {true, false}) {  // version 8 had none
    if (!with_hashes) {
      ledger.database.execute("DELETE FROM key_hashes");
    }
    LedgerState again(ledger.database);
    for (int i = 0; i < kKeys; ++i) {
      const std::string key = "k" + std::to_string(i);
      EXPECT_EQ(again.reply_to("ann", key), replies[static_cast<std::size_t>(i)]) << key;
    }
    again.apply(
        {again.applied_index() + 1, 0, {Hold{"ann", with_hashes ? "a" : "b", "d", "s", 1, 0}}});
    again.commit();
    EXPECT_EQ(ledger.number("SELECT count(*) FROM key_hashes"), 2) << with_hashes;
  }
}

}  // namespace
