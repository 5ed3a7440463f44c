// What the app server asks the ledger for, and what it makes of a 503 that has a reason.
#include <gtest/gtest.h>

#include "system/lottery/app/app.h"
#include "system/lottery/backoffice/desk.h"
#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/web/visit.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

rpc::HttpRequest request_of_ann(std::string method, std::string target, std::string body = {}) {
  const rpc::Headers headers{{std::string(kUserHeader), "ann"}, {std::string(kKeyHeader), "k"}};
  return {std::move(method), std::move(target), headers, std::move(body)};
}

// A ledger that notes how fresh each read must be.
struct LevelRecorder {
  env::awaitable<std::string> answer(std::string call) {
    const auto query = std::get<LedgerQuery>(decode_call(call));
    reads.push_back(query.operation + " " + query.level);
    co_return rpc::pack(LedgerAnswers{{200, rpc::encode(OutboxRows()), 1}});
  }

  std::vector<std::string> reads;
};

std::vector<std::string> reads_for(const std::string& target) {
  LevelRecorder ledger;
  ServicesWorld world;
  world.add("ledger", [&](env::Env& env) {
    return rpc::serve_frames(env, kLedgerPort,
                             [&](std::string call, env::Instant, const std::string&) {
                               return ledger.answer(std::move(call));
                             });
  });
  world.add("app", [](env::Env& env) { return App::start(env, {"secret", {{1, "ledger"}}}); });
  world.run_for(seconds(1));
  EXPECT_EQ(world.request("app", request_of_ann("GET", target)).status, 200) << target;
  return ledger.reads;
}

TEST(HistoryRoute, IsReadAtTheLevelThatWasAskedFor) {
  using Reads = std::vector<std::string>;
  EXPECT_EQ(reads_for("/v1/history"), Reads{"history session"});
  EXPECT_EQ(reads_for("/v1/history?level=linear"), Reads{"history linear"});
  EXPECT_EQ(reads_for("/v1/history/7?level=linear"), Reads{"history linear"});
}

TEST(NotUpgraded, ReachesClientsPagesAndStaffAsTheReason) {
  const LedgerMembers members{{1, "ledger"}, {2, "learner", true}};
  ServicesWorld world;
  for (const LedgerMember& member : members) {
    world.add(member.host, [members, id = member.id](env::Env& env) {
      return LedgerNode::start(env, {{opening()}, id, members});
    });
  }
  world.add("app", [members](env::Env& env) { return App::start(env, {"secret", members}); });
  world.add("desk", [members](env::Env& env) {
    return std::make_shared<Desk>(env, members, nullptr, [] { return PaymentHealth(); }, "secret");
  });
  world.run_for(seconds(5));
  const rpc::HttpRequest pause = request_of_ann("POST", "/v1/breaks", R"({"days":1})");

  world.host("learner").stop(simnet::StopKind::process);
  const rpc::HttpResponse waiting = world.request("app", pause);
  EXPECT_EQ(waiting.status, 503);
  EXPECT_EQ(rpc::decode<ErrorView>(waiting.body).error, "unavailable");
  EXPECT_EQ(waiting.header("x-reason"), "not_upgraded");
  EXPECT_NE(detail_of(waiting).find("upgraded"), std::string::npos) << waiting.body;

  const std::string mark = rpc::encode(MarkAccount{"ann", "blocked", "yes", "sue", "a test"});
  const auto at_desk = std::make_shared<Answer<rpc::HttpResponse>>();
  env::spawn(world.probe(), ask_http(&world.probe(), {"desk", kDeskPort},
                                     {"POST", "/mark", {}, mark}, seconds(10), at_desk));
  ASSERT_TRUE(world.run_until([&] { return at_desk->done && at_desk->value; }));
  EXPECT_EQ(at_desk->value->header("x-reason"), "not_upgraded") << at_desk->value->body;

  world.host("learner").boot();
  world.run_for(seconds(5));
  EXPECT_EQ(world.request("app", pause).status, 200);

  world.host("ledger").stop(simnet::StopKind::process);
  const rpc::HttpResponse silent = world.request("app", pause);
  EXPECT_EQ(silent.status, 503);
  EXPECT_EQ(silent.header("x-reason"), "");
}

}  // namespace
}  // namespace lottery_test
