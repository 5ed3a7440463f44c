// The properties of draws, prizes and payouts (S2, S11, S12, S13, S31, S36, L5) on the ledger made
// of paper: they hold for a whole season and notice what is spoilt.
#include <gtest/gtest.h>

#include "properties/lottery/draws/draw_record.h"
#include "properties/lottery/reference/games.h"
#include "system/lottery/protocol/curious_events.h"
#include "system/lottery/protocol/page_events.h"
#include "system/lottery/protocol/protocol.h"
#include "system/rpc/codec.h"
#include "tests/properties/checkers/stage.h"
#include "tests/properties/reference/twin_commands.h"

namespace properties {
namespace {

constexpr std::int64_t kRound = 30;

std::string beacon(std::int64_t round) {
  std::string value = sha256_hex("end");
  for (; round < kRound; ++round) {
    value = sha256_hex(from_hex(value));
  }
  return value;
}

lottery::OpenDraw opening(const lottery::Game& game, std::int64_t capacity = 9) {
  return {"d",
          "s",
          capacity,
          200,
          20'000'000,
          10'000'000,
          sha256_hex("seed"),
          game,
          {kRound, 1'000'000, 20, beacon(20)},
          ""};
}

const lottery::Game kSpecial{"special", 0, 0, {{"place", 1, 0, 1'000'000}}};
const lottery::Game kNumbered{"numbered", 0, 0, {{"last", 1, 10, 0}}};

class DrawsTest : public testing::Test {
 protected:
  void buy(const std::string& choice, std::int64_t count) {
    const std::string key = std::to_string(stage.rules_index);
    stage.apply({lottery::Hold{"ann", "h" + key, "d", choice, count, 0}});
    const std::string id = stage.rules.purchases().rbegin()->second.text;
    stage.apply({lottery::Pay{"ann", "p" + key, id, "card"}});
    stage.bank_captures("charge-" + id + "-1", id, 200 * count);
    stage.apply({lottery::RecordCharge{id, "charge-" + id + "-1", "captured"}});
    stage.emit(lottery::ClientReplied{"ann", "pay", "p" + key, 200,
                                      view_reply(200, *stage.rules.purchase(id)).body,
                                      stage.rules_index});
  }
  void publish() {
    stage.apply({lottery::CloseDraws{}}, 20'000'000);
    stage.apply({lottery::AcquireLock{"w", "draw:d", 60'000'000}});
    const std::int64_t token = stage.rules.locks().leases().at("draw:d").token;
    const Manifest sealed = stage.rules.manifest("d");
    stage.apply({lottery::SealDraw{"d", sealed.count, sealed.sum, sealed.root, token}});
    stage.apply({lottery::DrawNumbers{"d", "seed", beacon(kRound), token}});
    stage.apply({lottery::PublishDraw{"d", token}});
  }
  void settle() {
    const Draw& draw = *stage.rules.draw("d");
    lottery::RecordWins wins{"wins:d:1", 0, 1, draw.sealed.count, {}};
    for (const auto& [ticket, purchase] : stage.rules.tickets()) {
      for (const std::int64_t tier :
           tiers_won(draw.game, draw.numbers, ticket.second, stage.rules.purchase(purchase)->sku)) {
        wins.wins.push_back({ticket.second, tier});
      }
    }
    const auto token = [&] {
      stage.apply({lottery::LeaseJobs{"w", 9, {"wins", "prizes"}}});
      return stage.rules_index * 1000;
    };
    wins.token = token();
    stage.apply({wins});
    stage.apply({lottery::CreditPrizes{"prizes:d:1", token(), 1, 9}});
    stage.settle_all();
  }

  Stage stage;
};

TEST_F(DrawsTest, HoldFromTheFirstTicketToTheWinnersBalance) {
  stage.apply({opening(kSpecial)});
  buy("s", 3);
  publish();
  settle();
  EXPECT_EQ(stage.rules.draw("d")->state, DrawState::settled);
  EXPECT_EQ(stage.rules.books().account("WALLET[ann]").balance(), 300);
  stage.finish();
  for (const char* id : {"S2", "S11", "S12", "S13", "L5"}) {
    EXPECT_FALSE(stage.violates(id)) << stage.failures();
    EXPECT_GT(stage.oracle.property(id).checks(), 0U) << id;
  }
}

TEST_F(DrawsTest, NumbersMayBeDrawnWhenTheirRoundIsDue) {
  stage.world.beacon_us = kRound * 1'000'000;
  stage.apply({opening(kSpecial)});
  publish();
  EXPECT_FALSE(stage.violates("S36")) << stage.failures();
  EXPECT_EQ(stage.oracle.property("S36").checks(), 1U);
}

TEST_F(DrawsTest, NumbersThatComeAMicrosecondEarlyAreNoticed) {
  stage.world.beacon_us = kRound * 1'000'000 - 1;
  stage.apply({opening(kSpecial)});
  publish();
  EXPECT_EQ(stage.failures(),
            "S36: entry 5 gives d its numbers 1 ms before round 30 of the beacon is due\n");
}

TEST_F(DrawsTest, AValueThatIsToldEarlyIsNoticedWhateverItIsCalled) {
  stage.world.beacon_us = (kRound - 1) * 1'000'000;
  stage.apply({opening(kSpecial)});
  for (const std::int64_t round : {kRound - 1, kRound}) {
    stage.emit(lottery::CuriousGot{"eve", std::string(lottery::attempt::kRound), "GET /", 200, 0,
                                   rpc::encode(lottery::BeaconValue{kRound - 1, beacon(round)})});
  }
  EXPECT_EQ(stage.failures(),
            "S36: eve is told the value of round 30 1000 ms before it is due (GET /)\n");
}

TEST_F(DrawsTest, AWinnerMustLearnWhatBecameOfHisPayout) {
  stage.apply({opening(kSpecial)});
  buy("s", 3);
  publish();
  settle();
  for (const char* key : {"told", "untold"}) {
    stage.apply({lottery::Withdraw{"ann", key, 100, "account"}});
    const std::string id = stage.rules.payouts().rbegin()->second.text;
    stage.apply({lottery::RecordPayout{id, "payout-" + id, "rejected"}});
  }
  stage.emit(lottery::ClientReplied{"ann", "withdraw", "told", 402,
                                    stage.rules.key_row("ann", "told")->reply.body,
                                    stage.rules_index});
  stage.finish();
  const std::vector<Violation>& found = stage.oracle.property("L10").violations();
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front().what, "user ann was never told that payout " +
                                    stage.rules.payouts().rbegin()->second.text + " is RETURNED");
}

TEST_F(DrawsTest, APageShowsOnlyABalanceThatTheUserHasHad) {
  stage.apply({opening(kSpecial)});
  buy("s", 3);
  publish();
  settle();
  stage.emit(lottery::ClientLooked{"ann", 1, "/v1/balance", "session", 0});
  stage.emit(lottery::PageShowedBalance{"ann", 300, 0});
  stage.emit(lottery::PageShowedBalance{"ann", 100, 1});
  EXPECT_FALSE(stage.violates("S35")) << stage.failures();
  stage.emit(lottery::PageShowedBalance{"ann", 100, 0});
  EXPECT_EQ(stage.failures(),
            "S35: ann's page shows a balance of 1.00, which they have never had\n");
}

TEST_F(DrawsTest, WhatStaffTakeBackCountsOnceThePageHasReadOfIt) {
  stage.apply({opening(kSpecial)});
  buy("s", 3);
  lottery::OpenDraw other = opening(kSpecial);
  other.draw = "e";
  other.commitment = sha256_hex("another seed");
  stage.apply({other, lottery::UseProvider{60'000'000, 120'000'000}});
  stage.apply({lottery::Hold{"ann", "hold", "e", "s", 1, 0}});
  stage.apply({lottery::Pay{"ann", "pay", stage.rules.purchases().rbegin()->second.text, "card"}});
  publish();
  settle();
  ASSERT_EQ(stage.rules.payments().size(), 1U);
  const auto& [key, payment] = *stage.rules.payments().begin();
  stage.apply({lottery::RecordDispute{key, payment.since_us, "dp", 200, "lost"}});
  stage.apply({lottery::DecideDispute{"dp", 200, "sue", "stolen card"}});
  stage.emit(lottery::PageShowedBalance{"ann", 300, 0});
  EXPECT_FALSE(stage.violates("S19")) << stage.failures();
  stage.seconds_per_event = 0;
  stage.emit(lottery::ClientLooked{"ann", 2, "/v1/draws/d", "session", 0});
  stage.emit(lottery::ClientSaw{"ann", 2, 200, "{}", stage.rules_index});
  stage.emit(lottery::PageShowedBalance{"ann", 300, 0});
  EXPECT_FALSE(stage.violates("S19")) << "another read tells nothing of the balance";
  stage.emit(lottery::ClientLooked{"ann", 1, "/v1/balance", "session", 0});
  stage.emit(lottery::ClientSaw{"ann", 1, 200, "{}", stage.rules_index});
  stage.emit(lottery::PageShowedBalance{"ann", 300, 0});
  EXPECT_TRUE(stage.violates("S19"));
}

TEST_F(DrawsTest, AMissingAWrongAndAnInventedPrizeAreNoticed) {
  for (const char* spoil :
       {"DELETE FROM transfers WHERE id GLOB 'win:*'",
        "UPDATE draw_results SET checked = checked - 1", "UPDATE draw_results SET wins = wins + 1",
        "UPDATE transfers SET amount = 100 * amount WHERE id GLOB 'win:*'",
        "UPDATE transfers SET credit = 'WALLET[bob]' WHERE id GLOB 'win:*'",
        "INSERT INTO transfers VALUES('win:d:9:0', 'POOL[d]', 'WALLET[bob]', 1, 'posted')"}) {
    DrawsTest::stage.~Stage();
    new (&stage) Stage();
    stage.apply({opening(kSpecial)});
    buy("s", 3);
    publish();
    settle();
    stage.books.execute(spoil);
    stage.finish();
    EXPECT_TRUE(stage.violates("S13")) << spoil;
  }
}

TEST_F(DrawsTest, WhatIsLeftOfAPoolMustStayInItsSeries) {
  for (const bool goes_elsewhere : {false, true}) {
    DrawsTest::stage.~Stage();
    new (&stage) Stage();
    lottery::OpenDraw open = opening({"special", 0, 0, {{"place", 1, 0, 400'000}}});
    open.series = "weekly";
    stage.apply({open});
    buy("s", 3);
    publish();
    settle();
    if (goes_elsewhere) {
      stage.books.execute("UPDATE games SET series = 'daily'");
    }
    stage.finish();
    EXPECT_EQ(stage.violates("S13"), goes_elsewhere) << stage.failures();
  }
}

TEST_F(DrawsTest, OtherNumbersAndSeedsAreNoticed) {
  stage.apply({opening(kSpecial)});
  buy("s", 3);
  publish();
  const DrawRecord record = read_draw_records(stage.books).front();
  EXPECT_TRUE(check(record).wrong.empty());
  const auto is_wrong = [&](auto change) {
    DrawRecord other = record;
    change(other);
    return !check(other).wrong.empty();
  };
  EXPECT_TRUE(is_wrong([](DrawRecord& r) { r.numbers.front() = r.numbers.front() % 3 + 1; }));
  EXPECT_TRUE(is_wrong([](DrawRecord& r) { r.seed += "x"; }));
  EXPECT_TRUE(is_wrong([](DrawRecord& r) { r.beacon_value = r.root; }));
  EXPECT_TRUE(is_wrong([](DrawRecord& r) { r.tickets.pop_back(); }));
  EXPECT_TRUE(is_wrong([](DrawRecord& r) { r.tickets.front().owner = "bob"; }));
  stage.books.execute("UPDATE draw_results SET numbers = '9'");
  stage.finish();
  EXPECT_TRUE(stage.violates("S12"));
}

TEST_F(DrawsTest, ACopyTooManyIsNoticed) {
  stage.apply({opening(kNumbered, 2)});
  buy("000007", 2);
  EXPECT_FALSE(stage.violates("S2"));
  stage.apply({lottery::ExpireHolds{}}, 1, [](Stage& s, auto&) {
    s.books.execute(
        "INSERT INTO purchases VALUES('p1.0','bob','d','000007',1,200,'CONFIRMED',1,1);"
        "INSERT INTO tickets VALUES('d', 3, 'p1.0', 'bob')");
  });
  stage.finish();
  EXPECT_TRUE(stage.violates("S2")) << stage.failures();
}

TEST_F(DrawsTest, ADrawThatGoesBackIsNoticed) {
  stage.apply({opening(kSpecial)});
  stage.apply({lottery::CloseDraws{}}, 20'000'000);
  EXPECT_FALSE(stage.violates("S11"));
  stage.apply({lottery::ExpireHolds{}}, 1,
              [](Stage& s, auto&) { s.books.execute("UPDATE draws SET state = 'OPEN'"); });
  EXPECT_TRUE(stage.violates("S11"));
}

TEST_F(DrawsTest, AReservationAfterTheClosingTimeIsNoticed) {
  stage.apply({opening(kSpecial)});
  stage.apply({lottery::Hold{"ann", "h", "d", "s", 1, 0}}, 18'005'000, [](Stage& s, auto&) {
    s.books.execute("INSERT INTO purchases VALUES('p2.0','ann','d','s',1,200,'HELD',0,1)");
  });
  EXPECT_EQ(stage.complaint("S11"), "purchase p2.0 became HELD 5 ms after the closing time of d");
}

TEST_F(DrawsTest, ASaleThatIsProlongedUntilItsNumbersIsNoticed) {
  stage.apply({opening(kSpecial)});
  stage.apply({lottery::AmendDraw{"d", 1, 200, 28'000'000}});
  EXPECT_EQ(stage.rules.draw("d")->closes_at_us, 28'000'000);
  EXPECT_EQ(stage.complaint("S11"), "");
  stage.apply({lottery::AmendDraw{"d", 2, 200, 29'000'000}}, 1,
              [](Stage& s, auto&) { s.books.execute("UPDATE draws SET closes_at_us = 29000000"); });
  EXPECT_EQ(stage.complaint("S11"),
            "the sale of d now ends 1000 ms before its numbers can be known");
}

TEST_F(DrawsTest, AMessageThatTheLedgerNeverSentIsNoticed) {
  stage.apply({opening(kSpecial)});
  stage.emit(lottery::PageShowed{"ann", "user:ann", "ledger", 1, 0, "won"});
  EXPECT_EQ(stage.complaint("S16"),
            "ann's page shows won as message 1 to them, where the ledger says nothing");
}

TEST_F(DrawsTest, AWinnerWhoWaitsIsNoticed) {
  stage.apply({opening(kSpecial)});
  buy("s", 3);
  publish();
  stage.finish();
  EXPECT_TRUE(stage.violates("L5"));
  EXPECT_FALSE(stage.violates("S13"));
}

TEST_F(DrawsTest, APayoutThatComesTwiceIsNoticed) {
  stage.apply({opening(kSpecial)});
  buy("s", 3);
  publish();
  settle();
  stage.emit(lottery::WithdrawalAsked{"ann", "k", 300});
  stage.apply({lottery::Withdraw{"ann", "k", 300, "account"}});
  const std::string payout = stage.rules.payouts().begin()->second.text;
  const auto pays = [&](const std::string& key) {
    stage.emit(lottery::BankMoved{++stage.bank_sequence, "payout", key, payout, 300});
  };
  pays("payout-" + payout);
  EXPECT_FALSE(stage.violates("S31")) << stage.failures();
  pays("payout-again");
  EXPECT_TRUE(stage.violates("S31"));
}

// Fifty buyers before the numbers are published, and fifty while the prizes are paid.
TEST_F(DrawsTest, BuyersWhoWaitBehindPrizesAreNoticed) {
  for (const auto& [slower, network_s] : {std::pair(1, 0), {3, 0}, {3, 4}}) {
    DrawsTest::stage.~Stage();
    new (&stage) Stage();
    stage.faultless = true;
    stage.apply({opening(kSpecial)});
    buy("s", 3);
    const auto ask = [&](const std::string& phase, int events, int tail_s) {
      for (int i = 0; i < 50; ++i) {
        const std::string key = phase + std::to_string(i);
        stage.emit(lottery::UserIntent{"bob", key, key, 1});
        for (int event = 0; event < events; ++event) {  // each takes a second
          stage.emit(lottery::UserDone{"nobody"});
        }
        stage.world.tails += std::chrono::seconds(tail_s);
        stage.emit(lottery::ClientReplied{"bob", "hold", key, 503, "", stage.rules_index});
      }
    };
    ask("before", 1, 0);
    publish();
    ask("meanwhile", slower * 2, network_s);
    stage.finish();
    EXPECT_EQ(stage.violates("L13"), slower == 3 && network_s == 0) << stage.failures();
  }
}

}  // namespace
}  // namespace properties
