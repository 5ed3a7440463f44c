// If the rows of one settlement file were in two entries and only the second was committed, the
// ledger would never ask for the first rows again.
#include <gtest/gtest.h>

#include "system/lottery/ledger/ledger_node.h"
#include "system/probe/threshold.h"
#include "tests/system/lottery/services_world.h"

namespace lottery_test {
namespace {

env::awaitable<void> propose_file(LedgerClient* ledger, std::int64_t rows) {
  Proposals file;
  for (std::int64_t row = 1; row <= rows; ++row) {
    file.emplace_back(RecordSettlement{row, "charge", "key", "p0.0", 1});
  }
  co_await ledger->propose(std::move(file));
}

std::size_t rows_in_the_last_entry(const std::string& threshold) {
  const probe::ThresholdScope small(probe::ThresholdValues{{threshold, 2}});
  ServicesWorld world;
  world.add("ledger", [](env::Env& env) { return LedgerNode::start(env, {}); });
  world.run_for(seconds(1));
  world.add("worker", [](env::Env& env) {
    auto ledger = std::make_shared<LedgerClient>(env, LedgerMembers{{1, "ledger", false}});
    env::spawn(env, propose_file(ledger.get(), 5));
    return ledger;
  });
  world.run_for(seconds(3));
  return commands_of(world.committed.back()).size();
}

TEST(SettlementFile, IsNotDividedBetweenCalls) {
  EXPECT_EQ(rows_in_the_last_entry("ledger.commands_per_call"), 5U);
}

TEST(SettlementFile, IsNotDividedBetweenEntries) {
  EXPECT_EQ(rows_in_the_last_entry("ledger.commands_per_entry"), 5U);
}

}  // namespace
}  // namespace lottery_test
