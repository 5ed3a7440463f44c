// What staff do about a row of the built-in bank that fits nothing. There is no provider to ask.
#include "system/lottery/backoffice/reconciliation.h"

#include <gtest/gtest.h>

#include "system/lottery/ledger/ledger_node.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

env::awaitable<void> keep_reply(env::awaitable<Reply> request, std::optional<Reply>* reply) {
  *reply = co_await std::move(request);
}

class StrayRowOfTheBank : public testing::Test {
 protected:
  StrayRowOfTheBank() {
    world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {{opening()}}); });
    world.insist(RecordStray{"bank-row-17", "charge", "charge-p97.0-1", "", 100});
  }

  Reply reply_to(env::awaitable<Reply> request) {
    std::optional<Reply> reply;
    env::spawn(world.probe(), keep_reply(std::move(request), &reply));
    world.run_until([&] { return reply.has_value(); });
    return reply.value_or(Reply{});
  }

  MattersView matters() {
    return rpc::decode<MattersView>(world.query({"matters", "", "", std::string(kStale), 0}).body);
  }

  ServicesWorld world;
  LedgerClient ledger{world.probe(), LedgerMembers{{1, "ledger", false}}};
  Reconciliation reconciliation{world.probe(), ledger, nullptr};
};

TEST_F(StrayRowOfTheBank, IsSettledWithoutARefund) {
  ASSERT_EQ(matters().strays.size(), 1U);
  EXPECT_EQ(reply_to(reconciliation.settle({"bank-row-17", "", "sue", "a test"})).status, 200);
  EXPECT_TRUE(matters().strays.empty());
}

TEST_F(StrayRowOfTheBank, IsLeftForStaffWhenARestoreIsConfirmed) {
  world.insist(MarkRestored{});
  const Reply reply = reply_to(reconciliation.confirm({"sue", "read the report"}));
  ASSERT_EQ(reply.status, 200) << reply.body;
  EXPECT_EQ(rpc::decode<RestoreConfirmed>(reply.body).left, 1);
  EXPECT_EQ(matters().restored_us, 0);
  EXPECT_EQ(matters().strays.size(), 1U);
}

}  // namespace
}  // namespace lottery_test
