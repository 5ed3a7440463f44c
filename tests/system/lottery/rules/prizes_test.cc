// From the published numbers to the winners' balances, and what users do with the money.
#include "system/lottery/rules/prizes.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "system/lottery/rules/prize_check.h"
#include "tests/system/lottery/rules/drawn.h"

namespace {

using namespace lottery_test;

class PrizesTest : public ::testing::Test {
 protected:
  JobView lease() {
    const auto jobs =
        rpc::decode<JobViews>(ledger.run(LeaseJobs{"w", 9, {"wins", "prizes"}}).body).jobs;
    return jobs.empty() ? JobView() : jobs.front();
  }
  // What an honest worker reports about the next `limit` tickets.
  RecordWins wins(const JobView& job, std::int64_t limit) {
    const WinsTask task = ledger.state.wins_task(job.payload).value();
    const PrizeCheck check(task.game, task.numbers);
    RecordWins found{job.job, job.token, job.attempt, 0, {}};
    for (const TicketRow& ticket : ledger.state.tickets(job.payload, task.checked, limit).rows) {
      found.last = ticket.number;
      for (const std::int64_t tier : check.tiers_of(ticket.number, ticket.choice)) {
        found.wins.push_back({ticket.number, tier});
      }
    }
    return found;
  }
  void settle(const std::string& draw, std::int64_t limit = 2) {
    for (JobView job = lease(); !job.job.empty(); job = lease()) {
      const Reply reply = job.kind == kWinsJob
                              ? ledger.run(wins(job, limit))
                              : ledger.run(CreditPrizes{job.job, job.token, job.attempt, limit});
      ASSERT_EQ(reply.status, 200) << reply.body;
    }
    EXPECT_EQ(ledger.state.draw(draw)->state, "SETTLED");
  }
  std::int64_t balance(const std::string& user) { return ledger.state.balance(user).balance; }

  LedgerDriver ledger;
};

TEST_F(PrizesTest, AllPrizesReachTheWinnersOnceAndTheRestGoesToTheHouse) {
  ledger.run(opening_of("d", special()));
  buy(ledger, "ann", "d", "s", 3);
  buy(ledger, "bob", "d", "s", 2);
  const std::int64_t pool = ledger.balance("POOL[d]");
  EXPECT_EQ(pool, 151 + 101);
  publish(ledger, "d");
  settle("d");
  const auto tiers = ledger.state.draw_result("d")->tiers;
  ASSERT_EQ(tiers.size(), 2U);
  EXPECT_EQ(tiers[0].winners, 1);
  EXPECT_EQ(tiers[0].amount, pool * 6 / 10);
  EXPECT_EQ(tiers[1].winners, 2);
  EXPECT_EQ(tiers[1].amount, pool * 3 / 10 / 2);
  const std::int64_t won = tiers[0].amount + 2 * tiers[1].amount;
  EXPECT_EQ(balance("ann") + balance("bob"), won);
  EXPECT_EQ(ledger.balance("POOL[d]"), 0);
  EXPECT_EQ(ledger.balance("HOUSE"), 505 - won);
  EXPECT_EQ(ledger.number("SELECT count(*) FROM outbox WHERE kind = 'won'"), 3);
}

TEST_F(PrizesTest, FixedPrizesComeFromTheReserveAndTheRestGoesBack) {
  ledger.run(opening_of("d", numbered(), 3));
  // One winning number with three copies, and 100,000 that end like it.
  EXPECT_EQ(ledger.balance("RESERVE[d]"), 3 * 5000 + 100'000 * 3 * 70);
  for (int digit = 0; digit < 10; ++digit) {
    buy(ledger, "user " + std::to_string(digit), "d", "00000" + std::to_string(digit));
  }
  publish(ledger, "d");
  settle("d", 3);
  std::int64_t won = 0;
  for (int digit = 0; digit < 10; ++digit) {
    won += balance("user " + std::to_string(digit));
  }
  EXPECT_GE(won, 70);  // one of them has the last digit
  EXPECT_EQ(ledger.balance("RESERVE[d]"), 0);
  EXPECT_EQ(ledger.balance("CAPITAL"), -won);
}

TEST_F(PrizesTest, WhatNobodyWinsGoesToTheNextDrawOfTheSeries) {
  const Game nobody = pick({{"hits", 2, 0, 0}});
  ledger.run(opening_of("d", nobody, 100, "weekly"));
  ledger.run(opening_of("e", pick(), 100, "weekly"));
  buy(ledger, "ann", "d", "1-2", 4);
  buy(ledger, "ann", "e", std::string(kLucky), 1);
  publish(ledger, "d");
  settle("d");
  EXPECT_EQ(ledger.balance("SERIES[weekly]"), 202);
  publish(ledger, "e");
  EXPECT_EQ(ledger.balance("POOL[e]"), 202 + 50);
  settle("e");
  EXPECT_EQ(ledger.balance("POOL[e]"), 0);
}

TEST_F(PrizesTest, AWorkerCannotInventMoveOrRepeatPrizes) {
  ledger.run(opening_of("d", special()));
  buy(ledger, "ann", "d", "s", 8);
  publish(ledger, "d");
  const JobView job = lease();
  const RecordWins honest = wins(job, 8);
  ASSERT_EQ(honest.wins.size(), 3U);
  const auto refusal = [&](auto change) {
    RecordWins claim = honest;
    change(claim);
    return error_of(ledger.run(claim));
  };
  EXPECT_EQ(refusal([](RecordWins& c) { c.wins[1].tier = 1 - c.wins[1].tier; }), "mismatch");
  EXPECT_EQ(refusal([](RecordWins& c) { c.wins[1] = c.wins[0]; }), "mismatch");
  EXPECT_EQ(refusal([](RecordWins& c) { std::ranges::reverse(c.wins); }), "mismatch");
  EXPECT_EQ(refusal([](RecordWins& c) { c.last = 9; }), "mismatch");
  EXPECT_EQ(refusal([](RecordWins& c) { c.last = 0; }), "mismatch");
  EXPECT_EQ(refusal([](RecordWins& c) { c.last = c.wins.back().ticket - 1; }), "mismatch");
  EXPECT_EQ(refusal([](RecordWins& c) { c.token -= 1; }), "superseded");
  EXPECT_EQ(refusal([](RecordWins& c) { c.attempt += 1; }), "superseded");
  EXPECT_EQ(refusal([](RecordWins& c) { c.job = "wins:x:1"; }), "not_found");
  EXPECT_EQ(error_of(ledger.run(CreditPrizes{job.job, job.token, job.attempt, 9})), "bad_request");
  const Reply done = ledger.run(honest);
  EXPECT_EQ(done.status, 200);
  EXPECT_EQ(ledger.run(honest), done);  // its reply was lost
  EXPECT_EQ(ledger.number("SELECT count(*) FROM wins"), 3);
}

// A worker that was paused past its lease comes back when another one has paid.
TEST_F(PrizesTest, AZombiePaysNobodyASecondTime) {
  ledger.run(opening_of("d", special()));
  buy(ledger, "ann", "d", "s", 4);
  publish(ledger, "d");
  ledger.run(wins(lease(), 9));
  const JobView old = lease();
  ledger.now_us += kDrawJobLease_us;
  settle("d");
  const std::int64_t won = balance("ann");
  EXPECT_EQ(error_of(ledger.run(CreditPrizes{old.job, old.token, old.attempt, 9})), "superseded");
  EXPECT_EQ(balance("ann"), won);
}

TEST_F(PrizesTest, ParkedJobsTellWhyAndAreReleased) {
  ledger.run(opening_of("d", special()));
  buy(ledger, "ann", "d", "s", 1);
  publish(ledger, "d");
  for (std::int64_t i = 0; i < kMaxJobAttempts; ++i) {
    const JobView job = lease();
    EXPECT_EQ(job.attempt, i + 1);
    EXPECT_EQ(ledger.run(FailJob{job.job, job.token, job.attempt, "no light"}).status, 200);
    ledger.now_us += 60'000'000;
  }
  EXPECT_EQ(lease().job, "");
  const JobViews parked = ledger.state.parked_jobs();
  ASSERT_EQ(parked.jobs.size(), 1U);
  EXPECT_EQ(parked.jobs[0].reason, "no light");
  ledger.run(ReleaseJob{parked.jobs[0].job});
  EXPECT_TRUE(ledger.state.parked_jobs().jobs.empty());
  settle("d");
}

class WalletTest : public PrizesTest {
 protected:
  WalletTest() {
    ledger.run(opening_of("d", special({{"place", 1, 0, 1'000'000}})));
    buy(ledger, "ann", "d", "s", 10);
    ledger.now_us = kCloses_us - 1000;
    ledger.run(OpenDraw{"next", "s", 9, 101, 2 * kCloses_us, kTtl_us});
    publish(ledger, "d");
    settle("d");
    EXPECT_EQ(balance("ann"), 505);
  }
  std::string held(const std::string& key, std::int64_t count) {
    return purchase_of(ledger.run(Hold{"ann", key, "next", "s", count, 0})).purchase;
  }
};

TEST_F(WalletTest, TicketsAreBoughtFromTheBalanceAtOnce) {
  const std::string purchase = held("h", 2);
  const Reply paid = ledger.run(Spend{"ann", "k", purchase});
  EXPECT_EQ(paid.status, 200);
  EXPECT_EQ(purchase_of(paid).state, "CONFIRMED");
  EXPECT_EQ(purchase_of(paid).tickets.size(), 2U);
  EXPECT_EQ(balance("ann"), 505 - 202);
  EXPECT_EQ(ledger.run(Spend{"ann", "k", purchase}), paid);
  EXPECT_EQ(error_of(ledger.run(Spend{"ann", "k2", purchase})), "not_payable");
  EXPECT_EQ(error_of(ledger.run(Spend{"bob", "k", purchase})), "not_found");
}

TEST_F(WalletTest, ASmallBalanceLeavesTheHold) {
  const std::string purchase = held("h", 6);
  EXPECT_EQ(error_of(ledger.run(Spend{"ann", "k", purchase})), "no_funds");
  EXPECT_EQ(ledger.view(purchase).state, "HELD");
  EXPECT_EQ(ledger.pay(purchase, "k2").status, 202);
}

TEST_F(WalletTest, APayoutLeavesOnceOrComesBack) {
  const Reply asked = ledger.run(Withdraw{"ann", "k", 500, "acc"});
  EXPECT_EQ(asked.status, 202);
  const std::string payout = rpc::decode<PayoutView>(asked.body).payout;
  EXPECT_EQ(balance("ann"), 5);
  EXPECT_EQ(ledger.state.balance("ann").leaving, 500);
  EXPECT_EQ(error_of(ledger.run(Withdraw{"ann", "k2", 6, "acc"})), "no_funds");
  EXPECT_EQ(error_of(ledger.run(Withdraw{"ann", "k3", 0, "acc"})), "bad_request");
  const BankCalls calls = ledger.lease();
  ASSERT_EQ(calls.calls.size(), 1U);
  EXPECT_EQ(calls.calls[0].kind, "payout");
  EXPECT_EQ(calls.calls[0].amount, 500);
  EXPECT_EQ(error_of(ledger.run(RecordPayout{payout, "payout-x", "paid"})), "not_found");
  EXPECT_EQ(error_of(ledger.run(RecordPayout{payout, calls.calls[0].key, "maybe"})), "bad_request");
  EXPECT_EQ(ledger.run(RecordPayout{payout, calls.calls[0].key, "rejected"}).status, 200);
  EXPECT_EQ(balance("ann"), 505);
  EXPECT_EQ(error_of(ledger.run(Withdraw{"ann", "k", 500, "acc"})), "declined");
  // What was returned is not paid afterwards, whoever says so.
  ledger.run(RecordPayout{payout, calls.calls[0].key, "paid"});
  EXPECT_EQ(balance("ann"), 505);
}

TEST_F(WalletTest, TheSettlementFileTellsOfAPayoutWhoseAnswerWasLost) {
  const std::string payout =
      rpc::decode<PayoutView>(ledger.run(Withdraw{"ann", "k", 500, "acc"}).body).payout;
  const std::string key = "payout-" + payout;
  EXPECT_EQ(error_of(ledger.run(RecordSettlement{8, "payout", key, payout, 499})), "unmatched");
  EXPECT_EQ(ledger.run(RecordSettlement{9, "payout", key, payout, 500}).status, 200);
  EXPECT_EQ(ledger.state.payout(payout)->state, "PAID");
  EXPECT_EQ(ledger.balance("CLEARING[" + key + "]"), 0);
  EXPECT_EQ(ledger.run(Withdraw{"ann", "k", 500, "acc"}).status, 200);
}

}  // namespace
