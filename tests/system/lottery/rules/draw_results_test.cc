// From the last sale to the published numbers, one step after the other and never back.
#include <gtest/gtest.h>

#include "system/lottery/rules/draw_numbers.h"
#include "system/lottery/rules/merkle_tree.h"
#include "tests/system/lottery/rules/drawn.h"

namespace {

using namespace lottery_test;

class DrawResultsTest : public ::testing::Test {
 protected:
  DrawResultsTest() {
    EXPECT_EQ(ledger.run(opening_of("d", special())).status, 201);
    buy(ledger, "ann", "d", "s", 2);
    ledger.run(AmendDraw{"d", 1, 50, kCloses_us});
    buy(ledger, "bob", "d", "s", 1);
  }
  void close() {
    lottery_test::close(ledger);
    token = lock(ledger, "d");
  }
  SealDraw figures() { return lottery_test::figures(ledger, "d", token); }
  Reply draw(const std::string& seed = seed_of("d")) {
    DrawNumbers command = revealed("d", token);
    command.seed = seed;
    return ledger.run(command);
  }
  Reply publish() { return ledger.run(PublishDraw{"d", token}); }
  DrawResultView result() { return ledger.state.draw_result("d").value(); }
  std::string announced() {
    AnnouncedResult result;
    for (const OutboxRow& row : ledger.state.topic("draw:d", 0).rows) {
      follow(result, row);
    }
    return rpc::encode(result.view);
  }

  LedgerDriver ledger;
  std::int64_t token = 0;
};

TEST(PublicBeacon, ItsRoundIsNamedBeforeTheSaleAndComesAfterIt) {
  LedgerDriver ledger;
  OpenDraw open = public_opening("d");
  open.closes_at_us = 1'692'806'358'000'001;  // round 1000 came at 1692806364
  EXPECT_EQ(ledger.run(open).status, 400);
  --open.closes_at_us;
  open.beacon.chain = "other";
  EXPECT_EQ(ledger.run(open).status, 400);
  open.beacon.chain = kQuicknet;
  EXPECT_EQ(ledger.run(open).status, 201);
  EXPECT_EQ(ledger.state.draw_result("d").value().chain, kQuicknet);
  EXPECT_EQ(ledger.run(public_opening("e", INT64_MAX)).status, 400);
}

TEST(PublicBeacon, ItsRandomnessDecides) {
  LedgerDriver ledger;
  ledger.run(public_opening("d"));
  buy(ledger, "ann", "d", "123456");
  close(ledger);
  const std::int64_t token = lock(ledger, "d");
  const SealDraw seal = figures(ledger, "d", token);
  ledger.run(seal);
  EXPECT_EQ(ledger.run(DrawNumbers{"d", seed_of("d"), kRandomness, token}).status, 409);
  EXPECT_EQ(ledger.run(DrawNumbers{"d", seed_of("d"), kSignature, token}).status, 200);
  const auto result = rpc::decode<DrawResultView>(ledger.run(PublishDraw{"d", token}).body);
  EXPECT_EQ(result.beacon, kSignature);
  EXPECT_EQ(result.numbers, draw_numbers(numbered(), seed_of("d"), digest_of_hex(seal.root),
                                         digest_of_hex(kRandomness), 1));
}

TEST_F(DrawResultsTest, GoesFromStepToStep) {
  close();
  const SealDraw seal = figures();
  EXPECT_EQ(seal.count, 3);
  EXPECT_EQ(seal.sum, 252);
  EXPECT_EQ(ledger.run(seal).status, 200);
  EXPECT_EQ(result().state, "SEALED");
  EXPECT_EQ(result().root, seal.root);
  EXPECT_EQ(draw().status, 200);
  EXPECT_EQ(result().state, "DRAWN");
  const Reply published = publish();
  EXPECT_EQ(published.status, 200);
  EXPECT_EQ(result().state, "PUBLISHED");
  EXPECT_EQ(result().offset, ledger.state.applied_index());
  MerkleTree tree;
  for (const char* leaf : {"1:101:p2.0:s:ann", "2:101:p2.0:s:ann", "3:50:p6.0:s:bob"}) {
    tree.add(leaf);
  }
  EXPECT_EQ(result().root, hex_of(tree.root()));
  EXPECT_EQ(result().numbers, draw_numbers(special(), seed_of("d"), tree.root(),
                                           digest_of_hex(beacon_chain().value(kRound)), 3));
  EXPECT_EQ(result().round, kRound);
  const OutboxRow told = ledger.state.outbox(0, 100).rows.back();
  EXPECT_EQ(told.topic, "draw:d");
  EXPECT_EQ(told.kind, "published");
  EXPECT_EQ(told.place, 3);
  EXPECT_EQ(announced(), published.body);
}

// What everybody can follow from the announcements is what the ledger says.
TEST_F(DrawResultsTest, TheNoticeIsCorrectedButNothingElse) {
  close();
  EXPECT_EQ(error_of(ledger.run(CorrectResult{"d", "early"})), "irreversible");
  ledger.run(figures());
  draw();
  publish();
  const Reply corrected = ledger.run(CorrectResult{"d", "until May"});
  EXPECT_EQ(result().notice, "until May");
  EXPECT_EQ(announced(), corrected.body);
  const std::size_t told = ledger.state.outbox(0, 100).rows.size();
  EXPECT_EQ(ledger.run(CorrectResult{"d", "until May"}), corrected);
  EXPECT_EQ(ledger.state.outbox(0, 100).rows.size(), told);
  EXPECT_EQ(error_of(ledger.run(CorrectResult{"x", ""})), "not_found");
  EXPECT_EQ(error_of(ledger.run(CorrectResult{"d", std::string(501, 'x')})), "bad_request");
}

TEST_F(DrawResultsTest, NobodySeesTheNumbersBeforeTheyArePublished) {
  close();
  ledger.run(figures());
  const DrawResultView reply = rpc::decode<DrawResultView>(draw().body);
  EXPECT_EQ(reply.state, "DRAWN");
  for (const DrawResultView& view : {reply, result()}) {
    EXPECT_TRUE(view.numbers.empty());
    EXPECT_EQ(view.seed, "");
    EXPECT_EQ(view.beacon, "");
    EXPECT_EQ(view.offset, 0);
  }
}

TEST_F(DrawResultsTest, OtherFiguresAreAMismatch) {
  close();
  for (const int wrong : {0, 1, 2}) {
    SealDraw seal = figures();
    seal.count += wrong == 0 ? 1 : 0;
    seal.sum -= wrong == 1 ? 1 : 0;
    seal.root[0] = wrong == 2 ? (seal.root[0] == 'a' ? 'b' : 'a') : seal.root[0];
    EXPECT_EQ(error_of(ledger.run(seal)), "mismatch") << wrong;
  }
  EXPECT_EQ(result().state, "CLOSED");
  EXPECT_EQ(ledger.run(figures()).status, 200);
}

TEST_F(DrawResultsTest, OnlyTheSeedThatWasCommittedToDraws) {
  close();
  ledger.run(figures());
  EXPECT_EQ(error_of(draw("another seed")), "mismatch");
  EXPECT_EQ(error_of(draw("")), "bad_request");
  EXPECT_EQ(error_of(draw(std::string(kMaxSeedBytes + 1, 's'))), "bad_request");
  EXPECT_EQ(error_of(draw(std::string(kMaxSeedBytes, 's'))), "mismatch");
  EXPECT_EQ(result().state, "SEALED");
  EXPECT_EQ(draw().status, 200);
}

// Neither another round nor something that only looks like a value.
TEST_F(DrawResultsTest, OnlyTheBeaconsValueOfTheNamedRoundDraws) {
  close();
  ledger.run(figures());
  for (const std::string& value :
       {beacon_chain().value(kRound - 1), beacon_chain().value(kRound + 1), std::string(),
        std::string(64, 'g'), beacon_chain().value(kRound).substr(1)}) {
    DrawNumbers command = revealed("d", token);
    command.beacon = value;
    EXPECT_EQ(error_of(ledger.run(command)), "mismatch") << value;
  }
  EXPECT_EQ(draw().status, 200);
}

TEST_F(DrawResultsTest, EachStepNeedsTheOneBefore) {
  EXPECT_EQ(error_of(ledger.run(figures())), "irreversible");
  EXPECT_EQ(error_of(draw()), "irreversible");
  EXPECT_EQ(error_of(publish()), "irreversible");
  close();
  EXPECT_EQ(error_of(draw()), "irreversible");
  EXPECT_EQ(error_of(publish()), "irreversible");
  ledger.run(figures());
  EXPECT_EQ(error_of(publish()), "irreversible");
  for (const Command& command : {Command(SealDraw{"x", 0, 0, ""}), Command(DrawNumbers{"x", "s"}),
                                 Command(PublishDraw{"x"})}) {
    EXPECT_EQ(error_of(ledger.run(command)), "not_found");
  }
}

TEST_F(DrawResultsTest, EachStepNeedsTheLiveLock) {
  close();
  const std::int64_t old = token;
  token = 0;
  EXPECT_EQ(error_of(ledger.run(figures())), "fenced");
  token = old;
  ledger.now_us += 61'000'000;  // its lease has ended
  EXPECT_EQ(error_of(ledger.run(figures())), "fenced");
  token = lock(ledger, "d");
  EXPECT_EQ(ledger.run(figures()).status, 200);
  std::swap(token, const_cast<std::int64_t&>(old));
  EXPECT_EQ(error_of(draw()), "fenced");
  std::swap(token, const_cast<std::int64_t&>(old));
  EXPECT_EQ(draw().status, 200);
  EXPECT_EQ(error_of(ledger.run(PublishDraw{"d", 7})), "fenced");
  EXPECT_EQ(publish().status, 200);
  EXPECT_EQ(ledger.run(PublishDraw{"d", 7}).status, 200);  // it was taken before
}

TEST_F(DrawResultsTest, RepeatedStepsChangeNothingOthersAreRefused) {
  close();
  const SealDraw seal = figures();
  SealDraw other = seal;
  other.sum += 1;
  const Reply sealed = ledger.run(seal);
  EXPECT_EQ(ledger.run(seal), sealed);
  EXPECT_EQ(error_of(ledger.run(other)), "irreversible");
  const Reply drawn = draw();
  EXPECT_EQ(draw(), drawn);
  EXPECT_EQ(error_of(draw("another seed")), "irreversible");
  EXPECT_EQ(ledger.run(seal).body, drawn.body);  // the state of now
  publish();
  const Reply published = publish();
  EXPECT_EQ(publish(), published);
  EXPECT_EQ(draw(), published);
  EXPECT_EQ(ledger.run(seal), published);
  EXPECT_EQ(error_of(ledger.run(other)), "irreversible");
  EXPECT_EQ(ledger.run(CloseDraws{}).body, R"({"closed":0})");
  EXPECT_EQ(ledger.number("SELECT count(*) FROM outbox WHERE kind = 'published'"), 1);
}

TEST_F(DrawResultsTest, ADrawWithoutTicketsIsSettledAtOnce) {
  ledger.run(opening_of("e", special()));
  lottery_test::publish(ledger, "e");
  EXPECT_EQ(ledger.state.draw("e")->state, "SETTLED");
  EXPECT_TRUE(ledger.state.draw_result("e")->numbers.empty());
}

TEST_F(DrawResultsTest, TicketsAreReadInPages) {
  EXPECT_EQ(ledger.state.tickets("d", 0, 2).rows.size(), 2U);
  const TicketRows rest = ledger.state.tickets("d", 2, 2);
  ASSERT_EQ(rest.rows.size(), 1U);
  EXPECT_EQ(rpc::encode(rest.rows[0]),
            R"({"number":3,"purchase":"p6.0","owner":"bob","price":50,"choice":"s"})");
  EXPECT_EQ(ledger.state.tickets("d", 0, 0).rows.size(), 1U);  // clamped
  EXPECT_TRUE(ledger.state.tickets("x", 0, 9).rows.empty());
}

// Commitment, game and beacon come together, and each of them is checked.
TEST_F(DrawResultsTest, ADrawOpensWithSoundTermsOnly) {
  const auto refusal = [&](auto change) {
    OpenDraw open = opening_of("e", special());
    change(open);
    return error_of(ledger.run(open));
  };
  EXPECT_EQ(refusal([](OpenDraw& open) { open.commitment = open.commitment.substr(1); }),
            "bad_request");
  EXPECT_EQ(refusal([](OpenDraw& open) { open.commitment[3] = 'A'; }), "bad_request");
  EXPECT_EQ(refusal([](OpenDraw& open) { open.commitment.clear(); }), "bad_request");
  EXPECT_EQ(refusal([](OpenDraw& open) { open.game = {}; }), "bad_request");
  EXPECT_EQ(refusal([](OpenDraw& open) { open.beacon = {}; }), "bad_request");
  EXPECT_EQ(refusal([](OpenDraw& open) { open.beacon.round -= 1; }), "bad_request");
  EXPECT_EQ(refusal([](OpenDraw& open) { open.beacon.known_round = open.beacon.round; }),
            "bad_request");
  EXPECT_EQ(refusal([](OpenDraw& open) { open.beacon.known_value = "secret"; }), "bad_request");
  EXPECT_EQ(refusal([](OpenDraw& open) { open.series = "a,b"; }), "bad_request");
  EXPECT_EQ(refusal([](OpenDraw& open) { open.commitment = hex_of(sha256(seed_of("d"))); }),
            "seed_reused");
  EXPECT_EQ(ledger.run(opening_of("e", special())).status, 201);
  // The sale cannot be prolonged into the time before the beacon's value.
  EXPECT_EQ(error_of(ledger.run(AmendDraw{"e", 1, 5, kCloses_us + 1})), "bad_request");
}

}  // namespace
