// Disks that are put back from copies: what was committed stays.
#include <gtest/gtest.h>

#include "tests/system/replica/cluster.h"

namespace replica_test {
namespace {

class CopiesTest : public testing::TestWithParam<std::uint64_t> {
 protected:
  using Files = std::map<std::string, std::vector<std::byte>>;

  CopiesTest() {
    cluster.host(1).stop_until(simnet::StopKind::process,
                               cluster.world.now() + std::chrono::milliseconds(1100));
    cluster.run_for(seconds(1));
    before_founding = copy_of(2);
    cluster.run_for(seconds(1));
    before_election = copy_of(2);
    cluster.run_for(seconds(4));
    EXPECT_TRUE(cluster.run_until([&] { return cluster.leader() != 0; }, seconds(20)));
  }
  ~CopiesTest() override {
    EXPECT_EQ(cluster.safety.violations(), std::vector<std::string>());
    EXPECT_TRUE(cluster.world.aborts().empty());
  }

  void stop(std::uint64_t id) { cluster.host(id).stop(simnet::StopKind::process); }
  Files copy_of(std::uint64_t id) {
    Files files;
    for (const std::string& name : cluster.host(id).disk().files()) {
      const auto bytes = cluster.host(id).disk().image(name)->live();
      files[name].assign(bytes.begin(), bytes.end());
    }
    return files;
  }
  void start_with(std::uint64_t id, const Files& files) {
    stop(id);
    simnet::Host& host = cluster.host(id);
    host.lose_disk();
    host.disk().power_on();
    for (const auto& [name, bytes] : files) {
      simnet::DiskHandle file;
      ASSERT_EQ(host.disk().open(name, {.create = true}, file), simnet::DiskStatus::ok);
      ASSERT_EQ(file.write(0, bytes), simnet::DiskStatus::ok);
    }
    cluster.safety.may_be_damaged(id);
    cluster.copies.insert(id);
    host.boot();
  }
  bool all_go_on() {
    const std::uint64_t before = cluster.safety.committed();
    const auto goes_on = [&](std::uint64_t id) {
      const replica::Replica* const replica = cluster.replica(id);
      return replica != nullptr && replica->core().may_vote() && replica->applied() > before;
    };
    return cluster.run_until([&] { return goes_on(1) && goes_on(2) && goes_on(3); }, seconds(30));
  }

  void expect_no_election_with(const Files& old);

  Cluster cluster{GetParam(), {}};
  Files before_founding;
  Files before_election;
};

void CopiesTest::expect_no_election_with(const Files& old) {
  stop(3);
  const std::uint64_t before = cluster.safety.committed();
  ASSERT_TRUE(
      cluster.run_until([&] { return cluster.safety.committed() > before + 5; }, seconds(20)));
  stop(1);
  start_with(2, old);
  cluster.host(3).boot();
  cluster.run_for(seconds(8));
  EXPECT_EQ(cluster.leader(), 0u);
  cluster.host(1).boot();
  EXPECT_TRUE(all_go_on());
}

TEST_P(CopiesTest, AnOldCopyElectsNobodyWhoIsBehindAsWell) { expect_no_election_with(copy_of(2)); }

TEST_P(CopiesTest, NorDoesACopyFromBeforeTheFounding) { expect_no_election_with(before_founding); }

TEST_P(CopiesTest, NorOneFromBeforeTheFirstElection) { expect_no_election_with(before_election); }

// The new leader remembers that the member has its entries, and would commit the copy's instead.
TEST_P(CopiesTest, EntriesOfACopyThatWereReplacedSinceAreNotCommitted) {
  const std::uint64_t leader = cluster.leader();
  const std::uint64_t others[] = {leader % 3 + 1, (leader + 1) % 3 + 1};
  for (const std::uint64_t other : others) {
    stop(other);
  }
  cluster.run_for(seconds(1));
  stop(leader);
  const Files old = copy_of(leader);
  for (const std::uint64_t other : others) {
    cluster.host(other).boot();
  }
  cluster.run_for(seconds(5));
  cluster.host(leader).boot();
  ASSERT_TRUE(all_go_on());
  start_with(leader, old);
  EXPECT_TRUE(all_go_on());
}

TEST_P(CopiesTest, AServiceThatHasMovedAsAWholeGoesOn) {
  for (const std::uint64_t id : {1, 2, 3}) {
    start_with(id, copy_of(id));
  }
  EXPECT_TRUE(all_go_on());
}

TEST_P(CopiesTest, AServiceGoesOnWithCopiesOfItsLastDisk) {
  const std::uint64_t last = cluster.leader();
  stop(last);
  start_with(last % 3 + 1, copy_of(last));
  start_with((last + 1) % 3 + 1, copy_of(last));
  cluster.host(last).boot();
  EXPECT_TRUE(all_go_on());
}

TEST_P(CopiesTest, CopiesThatAreOlderThanTheWitnessWaitForABetterOne) {
  const Files old = copy_of(2);
  cluster.run_for(seconds(3));
  const std::uint64_t leader = cluster.leader();
  const Files latest = copy_of(leader);
  cluster.witnessed = cluster.safety.committed();
  for (const std::uint64_t id : {1, 2, 3}) {
    start_with(id, old);
  }
  cluster.run_for(seconds(8));
  EXPECT_EQ(cluster.leader(), 0u);
  start_with(leader, latest);
  EXPECT_TRUE(all_go_on());
}

TEST_P(CopiesTest, TheWitnessMustAnswerOnlyIfMostDisksAreCopies) {
  cluster.witnessed.reset();
  start_with(1, copy_of(1));
  EXPECT_TRUE(all_go_on());
  for (const std::uint64_t id : {1, 2, 3}) {
    start_with(id, copy_of(id));
  }
  cluster.run_for(seconds(8));
  EXPECT_EQ(cluster.leader(), 0u);
  cluster.witnessed = 0;
  EXPECT_TRUE(all_go_on());
}

INSTANTIATE_TEST_SUITE_P(Seeds, CopiesTest, testing::Range<std::uint64_t>(1, 7));

}  // namespace
}  // namespace replica_test
