// A worker whose ledger is behind, of an earlier release, or short of an answer.
#include <gtest/gtest.h>

#include "system/lottery/bank/bank.h"
#include "system/lottery/ledger/ledger_node.h"
#include "system/lottery/worker/worker.h"
#include "tests/system/lottery/ledger_proxy.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

// Stands between the worker and the real ledger.
struct OutdatedLedger {
  env::awaitable<std::string> answer(env::Env* env, std::string frame) {
    const LedgerCall call = decode_call(frame);
    const auto* const commands = std::get_if<Proposals>(&call);
    if (!knows_strays && commands != nullptr &&
        std::ranges::any_of(*commands, is_one_of<RecordStray>)) {
      ++refused;
      co_return rpc::pack(LedgerAnswers(commands->size(), {400, "{}", 0}));
    }
    rpc::FrameClient ledger(*env, {"ledger", kLedgerPort});
    const env::Result<std::string> reply = co_await ledger.request(std::move(frame), seconds(2));
    auto answers = rpc::unpack<LedgerAnswers>(reply.value());
    const auto* const query = std::get_if<LedgerQuery>(&call);
    if (query != nullptr && query->operation == "due" && query->level == kStale) {
      auto due = rpc::decode<DueView>(answers.at(0).body);
      due.is_restored = false;
      answers.at(0).body = rpc::encode(due);
    }
    co_return rpc::pack(answers);
  }

  bool knows_strays = true;
  int refused = 0;
};

class WorkerWithOutdatedLedger : public testing::Test {
 protected:
  WorkerWithOutdatedLedger() {
    world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {{opening()}}); });
    world.add("bank", [](env::Env& env) { return Bank::start(env); });
    world.add("outdated", [this](env::Env& env) {
      return rpc::serve_frames(env, kLedgerPort,
                               [this, &env](std::string call, env::Instant, const std::string&) {
                                 return outdated.answer(&env, std::move(call));
                               });
    });
    world.run_for(seconds(1));
  }

  void start_worker(const LedgerMembers& ledger = {{1, "outdated", false}}) {
    world.add("worker", [ledger](env::Env& env) {
      auto worker =
          std::make_shared<Worker>(env, WorkerOptions{ledger, {"bank", kHttpPort}, {}, {}});
      worker->start();
      return worker;
    });
  }

  std::size_t strays() {
    const LedgerAnswer matters = world.query({"matters", "", "", std::string(kStale), 0});
    return rpc::decode<MattersView>(matters.body).strays.size();
  }

  OutdatedLedger outdated;
  ServicesWorld world;
};

TEST_F(WorkerWithOutdatedLedger, PaysNothingOnTheWordOfAReplicaThatHasMissedTheRestore) {
  world.insist(CorrectBalance{"ann", "gift", 500, "sue", "a test"});
  ASSERT_EQ(world.insist(Withdraw{"ann", "out", 500, "DE00123456780000000000"}).status, 202);
  world.insist(MarkRestored{});
  start_worker();
  world.run_for(seconds(30));
  EXPECT_EQ(world.moved.size(), 0U);

  ASSERT_EQ(world.insist(ConfirmRestore{"sue", "read the report"}).status, 200);
  world.run_for(seconds(15));
  EXPECT_EQ(world.moved.size(), 1U);
}

TEST_F(WorkerWithOutdatedLedger, ReportsARowThatFitsNothingAgainUntilItIsTaken) {
  outdated.knows_strays = false;
  start_worker();
  const BankCall unknown{"charge", "p97.0", "charge-p97.0-1", 100, "visa"};
  ASSERT_EQ(world.request("bank", request_of(unknown, {BankStep::Do::send}, 0)).status, 200);
  world.run_for(seconds(10));
  ASSERT_GT(outdated.refused, 0);
  ASSERT_EQ(strays(), 0U);

  outdated.knows_strays = true;
  world.run_for(seconds(10));
  EXPECT_EQ(strays(), 1U);
}

TEST_F(WorkerWithOutdatedLedger, ReportsARowThatFitsNothingAlthoughTheRefusalWasLost) {
  bool loses_replies = true;
  start_worker(add_ledger_proxy(world, [&](const LedgerCall& call, LedgerAnswers& answers) {
    const auto* const commands = std::get_if<Proposals>(&call);
    if (loses_replies && commands != nullptr && is_one_of<RecordSettlement>(commands->front())) {
      answers.clear();
    }
  }));
  const BankCall unknown{"charge", "p97.0", "charge-p97.0-1", 100, "visa"};
  ASSERT_EQ(world.request("bank", request_of(unknown, {BankStep::Do::send}, 0)).status, 200);
  world.run_for(seconds(10));
  ASSERT_EQ(strays(), 0U);

  loses_replies = false;
  world.run_for(seconds(10));
  EXPECT_EQ(strays(), 1U);
}

}  // namespace
}  // namespace lottery_test
