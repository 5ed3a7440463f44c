// The ledger process by its frames: group commit, and power cuts at every disk call.
#include "system/lottery/ledger/ledger_node.h"
#include "tests/system/lottery/rules/drawn.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

std::shared_ptr<void> start_ledger(env::Env& env) { return LedgerNode::start(env, {{opening()}}); }

Hold hold(int i) { return {"ann", "k" + std::to_string(i), "d", "s", 1, 0}; }

std::size_t commands_in(const std::vector<EntryCommitted>& entries) {
  std::size_t count = 0;
  for (const EntryCommitted& entry : entries) {
    count += commands_of(entry).size();
  }
  return count;
}

std::int64_t commands_time(const EntryCommitted& entry) {
  return decode_entry(entry.payload).now_us;
}

// Opens a connection now and proposes at the moment, so that all proposals are there
// at once.
env::awaitable<void> ask_at(env::Env* env, env::Instant moment, Command command,
                            AnswerPtr<std::string> answer) {
  rpc::FrameClient client(*env, {"ledger", kLedgerPort});
  std::string greeting = encode_call(LedgerQuery{"due", "", "", "", 0});
  co_await client.request(std::move(greeting), seconds(2));
  co_await env::sleep_for(*env, moment - env->now());
  std::string request = encode_call(Proposals{std::move(command)});
  answer->value = co_await client.request(std::move(request), seconds(2));
  answer->done = true;
}

class LedgerNodeTest : public testing::Test {
 protected:
  LedgerNodeTest() {
    world.add("ledger", start_ledger);
    world.run_for(seconds(1));
  }

  ServicesWorld world;
};

TEST_F(LedgerNodeTest, OpensItsDrawsOnce) {
  ASSERT_EQ(commands_in(world.committed), 1u);
  world.restart("ledger", simnet::StopKind::power);
  world.run_for(seconds(1));
  EXPECT_EQ(commands_in(world.committed), 1u);
  EXPECT_EQ(world.insist(Hold{"ann", "k", "d", "s", 1, 0}).status, 201);
}

// Together they make an entry that is longer than SQLite's VFS can write at once.
TEST_F(LedgerNodeTest, StoresTheLongestCommandsThatCanComeTogether) {
  std::vector<AnswerPtr<std::string>> answers;
  const env::Instant moment = world.probe().now() + seconds(1);
  for (int i = 0; i < 8; ++i) {
    Hold longest = hold(i);
    longest.sku = std::string(60'000, 'x');
    answers.push_back(std::make_shared<Answer<std::string>>());
    env::spawn(world.probe(), ask_at(&world.probe(), moment, longest, answers.back()));
  }
  world.run_for(seconds(3));
  for (const AnswerPtr<std::string>& answer : answers) {
    EXPECT_TRUE(answer->value) << "the ledger has stopped";
  }
  world.restart("ledger", simnet::StopKind::power);
  world.run_for(seconds(1));
  EXPECT_EQ(world.insist(Hold{"ann", "k", "d", "s", 1, 0}).status, 201);
}

// Whoever holds 100 tickets gets no other one, and leaves no trace in the log by asking.
TEST_F(LedgerNodeTest, OneUserHoldsALimitedNumber) {
  for (int i = 0; i < 100; ++i) {
    ASSERT_EQ(world.insist(hold(i)).status, 201);
  }
  world.restart("ledger", simnet::StopKind::power);
  world.run_for(seconds(1));
  const std::size_t logged = commands_in(world.committed);
  EXPECT_EQ(world.insist(hold(100)).status, 429);
  EXPECT_EQ(commands_in(world.committed), logged);
  EXPECT_EQ(world.insist(hold(7)).status, 201) << "asked again with the same key";
  EXPECT_EQ(world.insist(Hold{"bob", "k", "d", "s", 1, 0}).status, 201);
  const Reply first = world.insist(hold(0));
  const std::string purchase = rpc::decode<PurchaseView>(first.body).purchase;
  EXPECT_EQ(world.insist(Cancel{"ann", "c", purchase}).status, 200);
  EXPECT_EQ(world.insist(hold(100)).status, 201);
}

// New draws are on sale again soon after a clock was set right that had been an hour ahead.
TEST_F(LedgerNodeTest, SellsAgainAfterAClockWasAhead) {
  const auto closes_soon = [&](const std::string& draw) {
    OpenDraw open = opening();
    open.draw = draw;
    open.closes_at_us = env::to_unix_us(world.probe().wall_now()) + 1'000'000'000;
    return open;
  };
  simnet::Clock& clock = world.host("ledger").clock();
  EXPECT_EQ(world.insist(closes_soon("before")).status, 201);
  clock.jump_wall(std::chrono::hours(1));
  EXPECT_EQ(world.insist(Hold{"ann", "1", "before", "s", 1, 0}).status, 409) << "it has closed";
  clock.jump_wall(-std::chrono::hours(1));
  world.run_for(seconds(30));
  EXPECT_EQ(world.insist(closes_soon("after")).status, 201);
  EXPECT_EQ(world.insist(Hold{"ann", "2", "after", "s", 1, 0}).status, 201);
  world.restart("ledger", simnet::StopKind::power);
  world.run_for(seconds(1));
  EXPECT_EQ(world.insist(Hold{"ann", "3", "after", "s", 1, 0}).status, 201);
}

// A clock that has forgotten the year sells nothing twice as long.
TEST_F(LedgerNodeTest, DoesNotFollowAClockWithoutADate) {
  const std::int64_t before = env::to_unix_us(world.probe().wall_now());
  EXPECT_EQ(world.insist(hold(1)).status, 201);
  world.host("ledger").clock().jump_wall(-std::chrono::hours(24 * 365));
  world.run_for(seconds(60));
  EXPECT_EQ(world.insist(hold(2)).status, 201);
  EXPECT_GE(commands_time(world.committed.back()), before);
}

TEST_F(LedgerNodeTest, NotEvenAllAtOnce) {
  std::vector<AnswerPtr<std::string>> answers;
  const env::Instant moment = world.probe().now() + seconds(1);
  for (int i = 0; i < 130; ++i) {
    answers.push_back(std::make_shared<Answer<std::string>>());
    env::spawn(world.probe(), ask_at(&world.probe(), moment, hold(i), answers.back()));
  }
  world.run_for(seconds(5));
  std::map<int, int> statuses;
  for (const AnswerPtr<std::string>& answer : answers) {
    ASSERT_TRUE(answer->value);
    ++statuses[rpc::unpack<LedgerAnswers>(*answer->value).at(0).status];
  }
  EXPECT_EQ(statuses, (std::map<int, int>{{201, 100}, {429, 30}}));
}

// An edge that waited for news at a replica without a leader would wait for ever.
TEST(LedgerNodeAlone, WithoutALeaderThereIsNoNews) {
  ServicesWorld world;
  world.add("ledger", [](env::Env& env) {
    return LedgerNode::start(env, {{}, 1, {{1, "ledger", false}, {2, "away", false}}});
  });
  world.run_for(seconds(5));
  const LedgerQuery news{"news", "", "", std::string(kStale), 0, -1};
  EXPECT_EQ(world.query(news).status, 503);
  const LedgerQuery due{"due", "", "", std::string(kStale), 0, 0};
  EXPECT_EQ(world.query(due).status, 503) << "and a worker would find nothing to do";
  const LedgerQuery outbox{"outbox", "", "", std::string(kStale), 0, 0};
  EXPECT_EQ(world.query(outbox).status, 200);
}

// The leader looks a Hold's key up before it proposes the command.
TEST(LedgerNodeAlone, StopsInOrderWhenTheArchivedReplyToAHoldCannotBeRead) {
  ServicesWorld world;
  simnet::Host& host = world.add("ledger", [](env::Env& env) {
    LedgerOptions options{{opening()}};
    options.kept_in_books_us = 1'000'000;
    return LedgerNode::start(env, options);
  });
  world.run_for(seconds(1));
  for (int i = 0; i < 150; ++i) {  // replies move in groups of more than a hundred
    world.insist(Hold{"user-" + std::to_string(i), "k", "d", "s", 1, 0});
    world.run_for(milliseconds(100));
  }
  simnet::DiskFaults faults;
  faults.fails = [](std::string_view call, std::string_view file) {
    return call == "read" && file.find("archive-") != std::string_view::npos;
  };
  host.disk().set_faults(faults);
  const std::size_t entries = world.committed.size();
  world.frame(encode_call(Proposals{Hold{"user-0", "k", "d", "s", 1, 0}}));
  EXPECT_TRUE(world.world.aborts().empty());
  EXPECT_EQ(world.world.fail_stops().size(), 1u);
  EXPECT_EQ(world.committed.size(), entries);
}

TEST(LedgerNodeAmongOthers, WritesALaterFormatOnceAllHaveSaidThatTheyKnowIt) {
  ServicesWorld world;
  const LedgerMembers members{{1, "ledger", false}, {2, "second", false}, {3, "third", false}};
  for (const LedgerMember& member : members) {
    world.add(member.host,
              [=](env::Env& env) { return LedgerNode::start(env, {{}, member.id, members}); });
  }
  world.run_for(seconds(10));
  world.host("third").stop(simnet::StopKind::process);
  LedgerClient ledger(world.probe(), members);
  const auto opens = [&](Command open) {
    world.run_for(seconds(10));
    const auto answer = std::make_shared<Answer<Reply>>();
    env::spawn(world.probe(), ask_ledger(&ledger, std::move(open), answer));
    world.run_until([&] { return answer->done; });
    return answer->value && answer->value->status == 201;
  };
  EXPECT_FALSE(opens(public_opening("a")));
  EXPECT_TRUE(opens(opening()));
  EXPECT_TRUE(std::ranges::none_of(world.committed, [](const EntryCommitted& entry) {
    return entry.payload.starts_with(kSizedFormat);
  }));
  world.host("third").boot();
  EXPECT_TRUE(opens(public_opening("a")));
  world.host("third").stop(simnet::StopKind::process);
  EXPECT_TRUE(opens(public_opening("b"))) << "nobody is asked twice";
}

TEST_F(LedgerNodeTest, CommandsThatWaitTogetherShareEntriesOfBoundedSize) {
  const std::size_t before = world.committed.size();
  std::vector<AnswerPtr<std::string>> answers;
  const env::Instant moment = world.probe().now() + seconds(1);
  for (int i = 1; i <= 300; ++i) {
    Hold own = hold(i);
    own.user = "user-" + std::to_string(i);
    answers.push_back(std::make_shared<Answer<std::string>>());
    env::spawn(world.probe(), ask_at(&world.probe(), moment, own, answers.back()));
  }
  world.run_for(milliseconds(999));
  world.host("ledger").pause();
  world.run_for(milliseconds(20));
  EXPECT_EQ(world.committed.size(), before);
  world.host("ledger").resume();
  ASSERT_TRUE(world.run_until([&] {
    return std::all_of(answers.begin(), answers.end(), [](const auto& a) { return a->done; });
  }));
  std::size_t most = 0;
  std::size_t all = 0;
  for (std::size_t i = before; i < world.committed.size(); ++i) {
    most = std::max(most, commands_of(world.committed[i]).size());
    all += commands_of(world.committed[i]).size();
  }
  EXPECT_EQ(all, 300u);
  EXPECT_EQ(most, 256u);
  EXPECT_LE(world.committed.size() - before, 4u);
  std::set<std::string> purchases;
  for (const auto& answer : answers) {
    ASSERT_TRUE(answer->value);
    const LedgerAnswer reply = rpc::unpack<LedgerAnswers>(*answer->value).at(0);
    EXPECT_EQ(reply.status, 201);
    purchases.insert(rpc::decode<PurchaseView>(reply.body).purchase);
  }
  EXPECT_EQ(purchases.size(), 300u);
}

// A cart can wait for the next entry, a reservation cannot.
TEST_F(LedgerNodeTest, CommandsThatCanWaitTravelWithTheNextOne) {
  const SessionPut cart{"ann", "cart", 1, "data"};
  const auto alone = world.begin(cart);
  const std::size_t before = world.committed.size();
  world.run_for(milliseconds(100));
  EXPECT_EQ(world.committed.size(), before);
  EXPECT_TRUE(world.run_until([&] { return alone->done; }, milliseconds(250)));
  ASSERT_EQ(world.committed.size(), before + 1);

  const SessionPut later{"ann", "cart", 2, "data"};
  const auto company = world.begin(later);
  world.run_for(milliseconds(50));
  EXPECT_EQ(world.insist(hold(1)).status, 201);
  EXPECT_TRUE(company->done);
  ASSERT_EQ(world.committed.size(), before + 2);
  EXPECT_EQ(commands_of(world.committed.back()).size(), 2u);
}

TEST_F(LedgerNodeTest, CommandsThatCanWaitHoldUpNoPurchase) {
  for (int i = 0; i < 20; ++i) {
    world.begin(SessionPut{"user-" + std::to_string(i), "cart", 1, "data"});
    world.run_for(milliseconds(1));
  }
  const auto bought = world.begin(hold(1));
  EXPECT_TRUE(world.run_until([&] { return bought->done; }, milliseconds(50)));
}

TEST_F(LedgerNodeTest, EntriesStayWithinWhatTheLogTakes) {
  Proposals commands;
  for (int i = 0; i < 600; ++i) {
    commands.push_back(SessionPut{"ann", "s" + std::to_string(i), 1, std::string(4096, 'x')});
  }
  commands.push_back(SessionPut{"ann", "too long", 1, std::string(1 << 17, 'x')});
  commands.push_back(hold(1));
  const std::string answer = world.frame(encode_call(commands));
  ASSERT_NE(answer, "no answer");
  const auto answers = rpc::unpack<LedgerAnswers>(answer);
  ASSERT_EQ(answers.size(), 602u);
  for (int i = 0; i < 600; ++i) {
    EXPECT_EQ(answers[i].status, 200) << i;
  }
  EXPECT_EQ(answers[600].status, 400);
  EXPECT_EQ(answers[601].status, 201);
  for (const EntryCommitted& entry : world.committed) {
    EXPECT_LE(entry.payload.size(), replica::kPayloadLimit_bytes);
  }
  EXPECT_TRUE(world.world.aborts().empty());
}

TEST_F(LedgerNodeTest, NonsenseIsRefusedAndHarmsNobody) {
  const std::string proposal = encode_call(Proposals{hold(1)});
  for (const std::string& frame :
       {std::string(), std::string("garbage"), std::string("\xff\xfe"), std::string("\x01"),
        std::string("\x01\x02\x01"), std::string("\x01\x01\x7f"), proposal + "x",
        proposal.substr(0, proposal.size() - 1), std::string("\x02\x03"),
        encode_call(LedgerQuery{"fly", "", "", std::string(kStale), 0}),
        encode_call(LedgerQuery{"draw", "3", "", std::string(kStale), 0}),
        encode_call(LedgerQuery{"draw", "d", "", "fresh", 0})}) {
    const std::string answer = world.frame(frame);
    ASSERT_NE(answer, "no answer") << frame;
    const LedgerAnswer reply = rpc::unpack<LedgerAnswers>(answer).at(0);
    EXPECT_TRUE(reply.status == 400 || reply.status == 404) << frame << " " << reply.status;
  }
  EXPECT_TRUE(world.world.aborts().empty());
  EXPECT_EQ(world.host("ledger").incarnation(), 1u);
  EXPECT_EQ(commands_in(world.committed), 1u);
}

// The workload, with the power cut at the call-th disk call: what was acknowledged
// stays, the log never changes, and each key holds tickets once.
void run_with_cut(std::uint64_t call, bool& was_cut) {
  ServicesWorld world(call);
  world.add("ledger", start_ledger);
  world.host("ledger").disk().cut_power_after(call);
  std::map<std::string, std::string> acknowledged;
  const auto tell = [&](const std::string& key, const Command& command) {
    const Reply reply = world.insist(command);
    ASSERT_NE(reply.status, 0) << key;
    acknowledged[key] = std::to_string(reply.status) + reply.body;
  };
  for (int i = 1; i <= 3; ++i) {
    tell("k" + std::to_string(i), hold(i));
  }
  const std::string first = rpc::decode<PurchaseView>(acknowledged["k1"].substr(3)).purchase;
  const std::string second = rpc::decode<PurchaseView>(acknowledged["k2"].substr(3)).purchase;
  tell("cancel", Cancel{"ann", "cancel", first});
  tell("pay", Pay{"ann", "pay", second, "visa"});
  was_cut = world.world.statistics().power_cuts > 0;
  world.host("ledger").disk().disarm_power_cut();

  world.restart("ledger", simnet::StopKind::power);
  const std::map<std::string, std::string> before = acknowledged;
  for (int i = 1; i <= 3; ++i) {
    tell("k" + std::to_string(i), hold(i));
  }
  tell("cancel", Cancel{"ann", "cancel", first});
  tell("pay", Pay{"ann", "pay", second, "visa"});
  EXPECT_EQ(acknowledged, before) << "cut at call " << call;
  const LedgerAnswer draw = world.query({"draw", "d", "", std::string(kLinear), 0});
  EXPECT_EQ(rpc::decode<DrawView>(draw.body).available, 998) << "cut at call " << call;
  EXPECT_TRUE(world.world.aborts().empty()) << world.world.aborts().front().what;
}

TEST(LedgerNode, APowerCutAtAnyDiskCallLosesNothingAcknowledged) {
  std::uint64_t call = 1;
  bool was_cut = true;
  for (; was_cut && call < 2000; ++call) {
    run_with_cut(call, was_cut);
  }
  EXPECT_GT(call, 100u);
  EXPECT_LT(call, 2000u);
}

}  // namespace
}  // namespace lottery_test
