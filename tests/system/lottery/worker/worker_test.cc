// Two workers, one ledger and one bank. tests/money has the purchases under the bank's troubles.
#include "system/lottery/worker/worker.h"

#include <gtest/gtest.h>

#include <map>

#include "system/lottery/bank/bank.h"
#include "system/lottery/ledger/ledger_node.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

class WorkerTest : public testing::Test {
 protected:
  WorkerTest() {
    world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {{opening()}}); });
    world.add("bank", [](env::Env& env) { return Bank::start(env); });
    for (const char* name : {"worker-1", "worker-2"}) {
      world.add(name, [this](env::Env& env) {
        auto worker = std::make_shared<Worker>(
            env, WorkerOptions{{{1, "ledger", false}}, {"bank", kHttpPort}, {}, {}});
        worker->start();
        workers.emplace_back(&env, worker.get());
        return worker;
      });
    }
    world.run_for(milliseconds(50));
  }

  template <class Wanted>
  int commands() {
    int count = 0;
    for (const EntryCommitted& entry : world.committed) {
      for (const Command& command : commands_of(entry)) {
        count += std::holds_alternative<Wanted>(command) ? 1 : 0;
      }
    }
    return count;
  }
  void buy() {
    const Reply held = world.insist(Hold{"ann", "hold", "d", "s", 1, 0});
    world.insist(Pay{"ann", "pay", rpc::decode<PurchaseView>(held.body).purchase, "visa"});
  }

  std::vector<std::pair<env::Env*, Worker*>> workers;
  ServicesWorld world;
};

env::awaitable<void> end(Worker* worker, env::Instant deadline) {
  co_await worker->drain(deadline);
}

env::awaitable<rpc::HttpResponse> unavailable() { co_return rpc::json_response(503, "{}"); }

class SettlementBacklog : public WorkerTest {};

TEST_F(SettlementBacklog, AFullFileIsFollowedByTheNextAtOnce) {
  const probe::ThresholdScope small_files(probe::ThresholdValues{{"bank.settlement_rows", 2}});
  constexpr int kPurchases = 40;
  for (int i = 0; i < kPurchases; ++i) {
    const std::string n = std::to_string(i);
    const Reply held = world.insist(Hold{"ann", "hold-" + n, "d", "s", 1, 0});
    world.insist(Pay{"ann", "pay-" + n, rpc::decode<PurchaseView>(held.body).purchase, "visa"});
  }
  world.run_for(seconds(12));
  const LedgerAnswer due = world.query({"due", "", "", std::string(kStale), 0});
  EXPECT_EQ(rpc::decode<DueView>(due.body).settled_sequence, kPurchases);
}

TEST_F(WorkerTest, APaymentGoesOnAsSoonAsTheBankIsBackFromAShortRestart) {
  world.host("bank").stop(simnet::StopKind::exit);
  buy();
  ASSERT_TRUE(world.run_until([&] { return world.calls.size() == 1; }, seconds(5)));
  world.run_for(seconds(2));
  world.host("bank").boot();
  world.run_for(seconds(1));
  EXPECT_EQ(world.moved.size(), 1u);
  EXPECT_EQ(commands<RecordCharge>(), 1);
}

TEST_F(WorkerTest, ARestoredLotteryChargesAndPaysNothingBeforeItsConfirmation) {
  world.host("worker-1").stop(simnet::StopKind::exit);
  world.host("worker-2").stop(simnet::StopKind::exit);
  buy();
  world.insist(CorrectBalance{"ann", "gift", 500, "sue", "a test"});
  ASSERT_EQ(world.insist(Withdraw{"ann", "out", 500, "DE00123456780000000000"}).status, 202);
  world.insist(MarkRestored{});
  world.host("worker-1").boot();
  world.run_for(seconds(30));
  EXPECT_EQ(world.moved.size(), 0U);
  ASSERT_EQ(world.insist(ConfirmRestore{"sue", "read the report"}).status, 200);
  world.run_for(seconds(15));
  EXPECT_EQ(world.moved.size(), 2U);
}

// An app server leases the call together with the payment, before its worker's next round.
TEST_F(WorkerTest, APaymentRightAfterTheConfirmationOfARestoreDoesNotWait) {
  world.host("worker-1").stop(simnet::StopKind::exit);
  world.host("worker-2").stop(simnet::StopKind::exit);
  world.insist(MarkRestored{});
  world.host("worker-1").boot();
  world.run_for(seconds(5));
  ASSERT_EQ(world.insist(ConfirmRestore{"sue", "read the report"}).status, 200);
  buy();
  Worker& worker = *workers.back().second;
  worker.take_leased(LedgerReply{world.insist(worker.lease().value())});
  world.run_for(milliseconds(500));
  EXPECT_EQ(world.moved.size(), 1U);
}

// The bank has lost the row that the ledger has settled, and the worker has not yet had a round.
TEST_F(WorkerTest, AFirstRefundTellsTheBankWhatIsSettled) {
  buy();
  world.run_for(seconds(10));
  world.host("worker-1").stop(simnet::StopKind::exit);
  world.host("worker-2").stop(simnet::StopKind::exit);
  std::string settled;
  world.add("new-bank", [&settled](env::Env& env) {
    return rpc::serve_http(env, kHttpPort, [&settled](const rpc::HttpRequest& request) {
      settled = request.header(kSettledHeader);
      return unavailable();
    });
  });
  world.run_for(seconds(1));
  Worker worker(world.probe(), {{{1, "ledger", false}}, {"new-bank", kHttpPort}, {}, {}});
  const BankCalls calls{{{"refund", "p2.0", "refund-p2.0", 100, "visa"}}};
  ASSERT_TRUE(worker.lease());
  worker.take_leased(LedgerReply{Reply{200, rpc::encode(calls)}});
  world.run_for(seconds(5));
  EXPECT_EQ(settled, "1");
}

// As if the server that took the break or block had died before its EndPayments.
TEST_F(WorkerTest, ABreakOrBlockEndsThePaymentsUnderWay) {
  world.host("bank").stop(simnet::StopKind::exit);
  std::map<std::string, std::string> purchases;
  for (const std::string user : {"ann", "bob", "cleo"}) {
    const Reply held = world.insist(Hold{user, "hold", "d", "s", 1, 0});
    purchases[user] = rpc::decode<PurchaseView>(held.body).purchase;
    world.insist(Pay{user, "pay", purchases[user], "visa"});
  }
  world.insist(MarkAccount{"ann", "verified", "yes", "sue", "a test"});
  world.insist(TakeBreak{"bob", "break", 1});
  world.insist(MarkAccount{"cleo", "blocked", "yes", "sue", "a test"});
  world.run_for(seconds(3));
  for (const auto& [user, purchase] : purchases) {
    const LedgerAnswer view = world.query({"purchase", purchase, user, std::string(kStale), 0});
    EXPECT_EQ(rpc::decode<PurchaseView>(view.body).state,
              user == "ann" ? "CHARGING" : "ABANDONING");
  }
  const int sent = commands<EndPayments>();
  world.run_for(seconds(5));
  EXPECT_EQ(commands<EndPayments>(), sent);
}

TEST_F(WorkerTest, ARowOfTheBankThatFitsNothingWaitsForStaffOnce) {
  world.insist(RecordStray{"w98.0", "payout", "payout-w98.0", "", 300});  // as a restore does
  world.insist(SettleStray{"w98.0", "ann", "restore", "paid out after the backup"});
  for (const BankCall& call : {BankCall{"charge", "p97.0", "charge-p97.0-1", 100, "visa"},
                               BankCall{"payout", "w98.0", "payout-w98.0", 300, "DE00"},
                               BankCall{"payout", "w99.0", "payout-w99.0", 500, "DE00"}}) {
    ASSERT_EQ(world.request("bank", request_of(call, {BankStep::Do::send}, 0)).status, 200);
  }
  world.run_for(seconds(10));
  std::map<std::string, std::int64_t> listed;
  const LedgerAnswer matters = world.query({"matters", "", "", std::string(kStale), 0});
  for (const StrayView& stray : rpc::decode<MattersView>(matters.body).strays) {
    listed[stray.payment] += stray.amount;
  }
  EXPECT_EQ(listed, (decltype(listed){{"charge-p97.0-1", 100}, {"payout-w99.0", 500}}));
}

// The lease of a job is renewed while the worker is busy with it.
TEST_F(WorkerTest, ASlowJobIsDoneOnceOrFails) {
  for (const char* name : {"worker-1", "worker-2"}) {
    world.host(name).set("worker.job_takes_ms", 12'000);
  }
  buy();
  world.run_for(seconds(120));
  EXPECT_GE(commands<RenewJob>(), 2);
  EXPECT_EQ(commands<CompleteJob>(), 1);
}

TEST_F(WorkerTest, AWorkerThatEndsGivesItsJobsBack) {
  for (const char* name : {"worker-1", "worker-2"}) {
    world.host(name).set("worker.job_takes_ms", 50'000);
  }
  buy();
  world.run_for(seconds(10));
  EXPECT_EQ(commands<FailJob>(), 0);
  for (const auto& [env, worker] : workers) {
    env::spawn(*env, end(worker, env->now() + seconds(8)));
  }
  world.run_for(seconds(1));
  EXPECT_EQ(commands<FailJob>(), 1);
}

}  // namespace
}  // namespace lottery_test
