// What the log drops when it is cut is kept, whatever stops the process on the way.
#include "system/replica/history.h"

#include <gtest/gtest.h>

#include "system/store/plain_file.h"
#include "tests/system/replica/cluster.h"
#include "tests/system/replica/log_machine.h"

namespace replica_test {
namespace {

constexpr raft::Index kEntries = 60;
constexpr raft::Index kCutEvery = 7;

raft::Restored open_with_history(LogMachine& machine, raft::Index applied) {
  raft::Restored restored = machine.open(applied);
  machine.log().keep_history();
  return restored;
}

// Adds entries up to `last`, and cuts the log now and then.
void grow(LogMachine& machine, raft::Index from, raft::Index last) {
  for (raft::Index index = from; index <= last; ++index) {
    machine.log().save({}, {command(index, 1)});
    if (index % kCutEvery == 0) {
      machine.log().compact({index - 2, 1, kInitial});
    }
  }
}

void expect_everything(LogMachine& machine, raft::Index last) {
  const replica::StoredLog stored = machine.stored();
  std::vector<raft::Entry> all = stored.past;
  all.insert(all.end(), stored.entries.begin(), stored.entries.end());
  ASSERT_EQ(all.size(), last);
  for (raft::Index index = 1; index <= last; ++index) {
    ASSERT_EQ(all[index - 1], command(index, 1));
  }
}

TEST(ReplicaHistory, KeepsWhatTheLogDrops) {
  LogMachine machine;
  open_with_history(machine, 0);
  grow(machine, 1, kEntries);
  machine.close();
  EXPECT_LT(machine.stored().entries.size(), 2 * kCutEvery);
  expect_everything(machine, kEntries);
}

TEST(ReplicaHistory, EndsWhereAnEarlierPartIsGone) {
  LogMachine machine;
  open_with_history(machine, 0);
  grow(machine, 1, kEntries);
  machine.close();
  machine.replace("-past-0", "");
  const replica::StoredLog stored = machine.stored();
  ASSERT_FALSE(stored.past.empty());
  EXPECT_GT(stored.past.front().index, 1u);
  EXPECT_EQ(stored.past.back().index, stored.head.mark.index);
}

TEST(ReplicaHistory, DamageCostsNothingThatFollowsIt) {
  LogMachine machine;
  open_with_history(machine, 0);
  grow(machine, 1, 4 * kEntries);
  machine.close();
  machine.flip("-past-0", 100);
  const std::string damaged = machine.read("-past-0");
  const raft::Index last = machine.stored().entries.back().index;
  open_with_history(machine, last);
  grow(machine, last + 1, last + kEntries);
  machine.close();
  EXPECT_EQ(machine.read("-past-0"), damaged);
  EXPECT_EQ(machine.stored().past.back().index, machine.stored().head.mark.index);
}

// Each call to the disk once loses its power, in several ways.
TEST(ReplicaHistory, OutlivesAPowerLossAtEachCall) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    bool struck = true;
    for (std::uint64_t call = 0; struck; ++call) {
      LogMachine machine;
      open_with_history(machine, 0);
      machine.fail_one_call_after(call);
      try {
        grow(machine, 1, kEntries);
        struck = false;
      } catch (const store::Error&) {
      }
      machine.disk().set_faults({});
      machine.lose_power(seed);
      const raft::Index mark = machine.stored().head.mark.index;
      const raft::Restored restored = open_with_history(machine, mark);
      const raft::Index last =
          restored.log.empty() ? restored.snapshot.index : restored.log.back().index;
      grow(machine, last + 1, last + 3 * kCutEvery);
      machine.close();
      expect_everything(machine, last + 3 * kCutEvery);
      if (HasFatalFailure()) {
        FAIL() << "seed " << seed << ", call " << call;
      }
    }
  }
}

// As on ext4: the process finds what it wrote, but no later sync writes it.
TEST(ReplicaHistory, OutlivesAPowerLossLongAfterASyncThatFailed) {
  LogMachine machine;
  open_with_history(machine, 0);
  simnet::DiskFaults faults;
  faults.failed_sync = simnet::FailedSync::clean;
  faults.fails = [](std::string_view call, std::string_view file) {
    return call == "sync" && file.ends_with("-past-0");
  };
  machine.disk().set_faults(faults);
  EXPECT_THROW(grow(machine, 1, kEntries), store::Error);
  machine.crash();
  const raft::Index last =
      open_with_history(machine, machine.stored().head.mark.index).log.back().index;
  grow(machine, last + 1, kEntries);
  machine.lose_power(1);
  expect_everything(machine, kEntries);
}

// A failed sync can leave zeros, which count as damage, and a power loss takes them away again.
TEST(ReplicaHistory, NeverGoesBackToAFileThatLookedDamaged) {
  LogMachine machine;
  open_with_history(machine, 0);
  grow(machine, 1, kEntries);
  machine.close();
  const std::string sound = machine.read("-past-0");
  machine.replace("-past-0", sound + std::string(sound.size(), '\0'));
  open_with_history(machine, kEntries);
  grow(machine, kEntries + 1, 2 * kEntries);
  machine.close();
  ASSERT_NE(machine.read("-past-0-2"), "");
  machine.replace("-past-0", sound);
  open_with_history(machine, 2 * kEntries);
  grow(machine, 2 * kEntries + 1, 3 * kEntries);
  machine.close();
  expect_everything(machine, 3 * kEntries);
}

// A member that is alone has nobody who could send it the state.
class AloneTest : public testing::Test {
 protected:
  AloneTest() {
    cluster.run_for(seconds(10));
    written = cluster.machine(1)->applied_index();
    EXPECT_GT(cluster.replica(1)->core().first_index(), 1u) << "the log was never cut";
    cluster.host(1).stop(simnet::StopKind::process);
    empty("register.db");
  }
  store::PlainFile file(const std::string& name) {
    return store::PlainFile({"/n1/" + name, cluster.world.vfs().name()});
  }
  void empty(const std::string& name) { file(name).truncate(0); }

  Cluster cluster{1, {.voters = 1}};
  std::uint64_t written = 0;
};

TEST_F(AloneTest, AStateThatIsLostIsBuiltAgain) {
  cluster.host(1).boot();
  cluster.run_for(seconds(5));
  EXPECT_GT(cluster.machine(1)->applied_index(), written);
  EXPECT_EQ(cluster.safety.violations(), std::vector<std::string>());
  EXPECT_TRUE(cluster.world.aborts().empty());
}

TEST_F(AloneTest, WithoutTheHistoryNothingIsTouched) {
  empty("log-past-0");
  const std::uint64_t before = file("log-1").size() + file("log-2").size();
  cluster.host(1).boot();
  cluster.run_for(seconds(5));
  EXPECT_EQ(cluster.leader(), 0u);
  EXPECT_EQ(file("log-1").size() + file("log-2").size(), before);
  ASSERT_FALSE(cluster.world.fail_stops().empty());
  EXPECT_NE(cluster.world.fail_stops().front().what.find("log-past-N"), std::string::npos)
      << cluster.world.fail_stops().front().what;
}

}  // namespace
}  // namespace replica_test
