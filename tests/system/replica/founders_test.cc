// A service begins once: an empty disk is never taken for a new service.
#include "system/replica/founders.h"

#include <gtest/gtest.h>

#include <optional>

#include "system/env/async.h"
#include "tests/system/replica/cluster.h"

namespace replica_test {
namespace {

bool votes(Cluster& cluster, std::uint64_t id) {
  const replica::Replica* const replica = cluster.replica(id);
  return replica != nullptr && replica->core().may_vote();
}

class FoundersTest : public testing::Test {
 protected:
  ~FoundersTest() override {
    EXPECT_EQ(cluster.safety.violations(), std::vector<std::string>());
    EXPECT_TRUE(cluster.world.aborts().empty());
  }

  bool has_leader(env::Duration limit = seconds(20)) {
    return cluster.run_until([&] { return cluster.leader() != 0; }, limit);
  }
  // The register's clients have written something that all members have.
  void write_something() {
    ASSERT_TRUE(has_leader());
    cluster.run_for(seconds(3));
    ASSERT_GT(cluster.safety.committed(), 10u);
  }
  void lose_disk(std::uint64_t id) {
    cluster.host(id).stop(simnet::StopKind::power);
    cluster.host(id).lose_disk();
    cluster.safety.may_be_damaged(id);
  }

  Cluster cluster{1, {}};
};

TEST_F(FoundersTest, AMemberWhoseDiskIsLostVotesAgainWhenAllOthersHaveAnswered) {
  write_something();
  cluster.host(3).stop(simnet::StopKind::process);
  lose_disk(2);
  cluster.host(2).boot();
  cluster.run_for(seconds(10));
  EXPECT_FALSE(votes(cluster, 2)) << "3 may know of a vote";
  EXPECT_EQ(cluster.leader(), 0u);
  cluster.host(3).boot();
  EXPECT_TRUE(cluster.run_until([&] { return votes(cluster, 2); }, seconds(20)));
  EXPECT_GT(cluster.machine(2)->applied_index(), 10u);
  cluster.host(3).stop(simnet::StopKind::power);  // now its vote is needed
  EXPECT_TRUE(has_leader());
}

// It would sell again what it has sold, if it did not ask the learner.
TEST(Founders, AServiceThatBeganWithOneMemberDoesNotBeginAgain) {
  Cluster cluster(1, {.voters = 1, .learners = 1});
  cluster.run_for(seconds(10));
  ASSERT_GT(cluster.safety.committed(), 10u);
  cluster.host(1).stop(simnet::StopKind::power);
  cluster.host(1).lose_disk();
  cluster.safety.may_be_damaged(1);
  cluster.host(1).boot();
  cluster.run_for(seconds(20));
  EXPECT_EQ(cluster.leader(), 0u);
  EXPECT_EQ(cluster.safety.violations(), std::vector<std::string>());
}

// Of two voters each is needed for an election.
TEST(Founders, EntriesThatOnlyALearnerHasHoldUpNoElection) {
  Cluster cluster(1, {.voters = 2, .learners = 1});
  cluster.run_for(seconds(10));
  const std::uint64_t leader = cluster.leader();
  ASSERT_NE(leader, 0u);
  const raft::Index shared = cluster.replica(3 - leader)->core().last_index();
  cluster.host(3 - leader).stop(simnet::StopKind::process);
  ASSERT_TRUE(cluster.run_until([&] { return cluster.replica(3)->core().last_index() > shared; },
                                seconds(2)));
  cluster.host(leader).lose_disk();
  cluster.safety.may_be_damaged(leader);
  cluster.host(1).boot();
  cluster.host(2).boot();
  EXPECT_TRUE(cluster.run_until([&] { return cluster.leader() != 0; }, seconds(20)));
  EXPECT_EQ(cluster.safety.violations(), std::vector<std::string>());
}

// The other voter has not heard that the third one's removal is committed, and would wait for it.
TEST(Founders, EntriesThatOnlyALearnerHasHoldUpNoElectionAfterARemoval) {
  Cluster cluster(1, {.voters = 3, .learners = 1});
  cluster.run_for(seconds(10));
  const std::uint64_t leader = cluster.leader();
  ASSERT_NE(leader, 0u);
  const std::uint64_t other = leader % 3 + 1;
  const std::uint64_t removed = other % 3 + 1;
  const auto committed_voters = [&](std::uint64_t id) {
    return cluster.replica(id)->core().committed_configuration().voters.size();
  };
  cluster.host(removed).stop(simnet::StopKind::power);
  raft::Configuration next = cluster.replica(leader)->core().configuration();
  std::erase(next.voters, removed);
  const auto remove = [](replica::Replica* at, raft::Configuration to) -> env::awaitable<void> {
    co_await at->change(std::move(to));
  };
  env::spawn(cluster.env(leader), remove(cluster.replica(leader), next));
  for (int ms = 0; ms < 2000 && committed_voters(leader) == 3; ++ms) {
    cluster.run_for(milliseconds(1));
  }
  ASSERT_EQ(committed_voters(leader), 2u);
  ASSERT_EQ(committed_voters(other), 3u);
  const raft::Index shared = cluster.replica(other)->core().last_index();
  cluster.host(other).stop(simnet::StopKind::process);
  ASSERT_TRUE(cluster.run_until(
      [&] { return committed_voters(4) == 2 && cluster.replica(4)->core().last_index() > shared; },
      seconds(2)));
  cluster.host(leader).lose_disk();
  cluster.safety.may_be_damaged(leader);
  cluster.host(leader).boot();
  cluster.host(other).boot();
  EXPECT_TRUE(cluster.run_until([&] { return cluster.leader() != 0; }, seconds(20)));
  EXPECT_EQ(cluster.safety.violations(), std::vector<std::string>());
}

// Disks are lost one after another, in the middle of elections, while clients write.
TEST(Founders, ManyLostDisksLoseNothing) {
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    Cluster cluster(seed, {});
    for (std::uint64_t round = 0; round < 6; ++round) {
      cluster.run_for(milliseconds(1500 + 700 * static_cast<std::int64_t>((seed * 7 + round) % 5)));
      const std::uint64_t lost = (seed + round) % 3 + 1;
      cluster.host(lost).stop(simnet::StopKind::power);
      cluster.host(lost).lose_disk();
      cluster.safety.may_be_damaged(lost);
      cluster.host(lost).boot();
      ASSERT_TRUE(cluster.run_until([&] { return cluster.leader() != 0 && votes(cluster, lost); },
                                    seconds(30)))
          << "seed " << seed << ", round " << round;
    }
    EXPECT_EQ(cluster.safety.violations(), std::vector<std::string>()) << seed;
    EXPECT_GT(cluster.safety.committed(), 50u);
  }
}

// The log is on the third disk, whose machine is away.
TEST_F(FoundersTest, AMajorityOfLostDisksBeginsNothing) {
  write_something();
  cluster.host(3).stop(simnet::StopKind::process);
  for (const std::uint64_t lost : {1, 2}) {
    lose_disk(lost);
    cluster.host(lost).boot();
    cluster.run_for(milliseconds(50));
  }
  EXPECT_FALSE(has_leader(seconds(60)));
  cluster.host(3).boot();
  cluster.run_for(seconds(20));
  EXPECT_FALSE(votes(cluster, 1)) << "2 does not know what it has promised";
  EXPECT_FALSE(votes(cluster, 2));
  EXPECT_TRUE(votes(cluster, 3));
}

TEST_F(FoundersTest, AServiceBeginsWhenAllVotersAreThere) {
  cluster.run_for(milliseconds(1));  // nobody has heard of anybody yet
  cluster.host(3).stop(simnet::StopKind::process);
  EXPECT_FALSE(has_leader(seconds(30)));
  cluster.host(3).boot();
  EXPECT_TRUE(has_leader());
  EXPECT_TRUE(cluster.run_until(
      [&] { return votes(cluster, 1) && votes(cluster, 2) && votes(cluster, 3); }, seconds(5)));
}

// At one of these moments only the founder knows that the service has begun.
TEST(Founders, OutliveTheLossOfTheFoundersLogWhileTheyBegin) {
  for (std::uint64_t step = 0; step < 40; ++step) {
    Cluster cluster(step + 1, {});
    cluster.run_for(milliseconds(10 * static_cast<std::int64_t>(step)));
    cluster.host(1).stop(simnet::StopKind::process);
    for (const char* file : {"log-1", "log-2", "log-head"}) {
      cluster.host(1).disk().lose_file(file);
    }
    cluster.safety.may_be_damaged(1);
    cluster.host(1).boot();
    ASSERT_TRUE(
        cluster.run_until([&] { return cluster.leader() != 0 && votes(cluster, 1); }, seconds(20)))
        << step;
    EXPECT_EQ(cluster.safety.violations(), std::vector<std::string>()) << step;
  }
}

// A crash at any moment of the beginning leaves members that begin all the same.
TEST(Founders, OutliveCrashesWhileTheyBegin) {
  for (std::uint64_t step = 0; step < 40; ++step) {
    Cluster cluster(step + 1, {});
    cluster.run_for(milliseconds(10 * static_cast<std::int64_t>(step)));
    const std::uint64_t struck = step % 3 + 1;
    cluster.host(struck).stop(simnet::StopKind::power);
    cluster.host(struck).boot();
    ASSERT_TRUE(cluster.run_until([&] { return cluster.leader() != 0 && votes(cluster, struck); },
                                  seconds(20)))
        << step;
    EXPECT_EQ(cluster.safety.distrusted_openings(), 0u) << step;
    EXPECT_EQ(cluster.safety.violations(), std::vector<std::string>()) << step;
  }
}

}  // namespace
}  // namespace replica_test
