// The durable log: what a start finds after any crash, and what it makes of a disk that gives back
// something else than was written.
#include "system/replica/log.h"

#include <gtest/gtest.h>

#include "tests/system/replica/log_machine.h"

namespace replica_test {
namespace {

using raft::Entry;
using raft::HardState;
using raft::Restored;
using raft::SnapshotMark;

const raft::Configuration kLater{{1, 2, 3, 5}, {4}};

std::vector<Entry> commands(raft::Index from, raft::Index to, raft::Term term) {
  std::vector<Entry> entries;
  for (raft::Index index = from; index <= to; ++index) {
    entries.push_back(command(index, term));
  }
  return entries;
}

std::vector<Entry> joined(std::vector<Entry> entries, const std::vector<Entry>& more) {
  entries.insert(entries.end(), more.begin(), more.end());
  return entries;
}

TEST(ReplicaLog, ANewOneIsEmptyAndTrusted) {
  LogMachine machine;
  for (int start = 0; start < 2; ++start) {
    const Restored restored = machine.open();
    EXPECT_EQ(restored.hard_state, HardState{});
    EXPECT_EQ(restored.snapshot, (SnapshotMark{0, 0, kInitial}));
    EXPECT_TRUE(restored.log.empty());
    EXPECT_EQ(restored.distrusted_up_to, 0u);
    machine.close();
  }
}

TEST(ReplicaLog, KeepsEntriesTermVoteAndMark) {
  LogMachine machine;
  machine.open();
  machine.log().save(HardState{3, 2}, commands(1, 9, 2));
  machine.log().save({}, {{10, 3, raft::EntryKind::configuration, raft::encode(kLater)},
                          {11, 3, raft::EntryKind::no_op, ""},
                          {12, 3, raft::EntryKind::command, std::string("\0\xff", 2)}});
  machine.log().save({}, {command(12, 4), command(13, 4)});
  machine.log().compact({4, 2, kInitial});
  machine.close();
  const Restored restored = machine.open(5);
  EXPECT_EQ(restored.hard_state, (HardState{3, 2}));
  EXPECT_EQ(restored.snapshot, (SnapshotMark{4, 2, kInitial}));
  EXPECT_EQ(restored.applied, 5u);
  EXPECT_EQ(restored.distrusted_up_to, 0u);
  const std::vector<Entry> expected =
      joined(commands(5, 9, 2), {{10, 3, raft::EntryKind::configuration, raft::encode(kLater)},
                                 {11, 3, raft::EntryKind::no_op, ""},
                                 command(12, 4),
                                 command(13, 4)});
  EXPECT_EQ(restored.log, expected);
}

// What each step of the script below must leave, as a whole.
struct Expected {
  HardState hard_state;
  SnapshotMark mark{0, 0, kInitial};
  std::vector<Entry> log;
  bool operator==(const Expected&) const = default;
};

Expected what(const Restored& restored) {
  return {restored.hard_state, restored.snapshot, restored.log};
}

struct Step {
  std::function<void(replica::Log&)> act;
  Expected leaves;
};

std::vector<Step> script() {
  const std::string large(3000, 'x');
  const SnapshotMark mark{2, 1, kLater};
  return {
      {[](replica::Log& log) {
         log.save(HardState{1, 1}, {});
       },
       {{1, 1}, {0, 0, kInitial}, {}}},
      {[](replica::Log& log) { log.save({}, commands(1, 4, 1)); },
       {{1, 1}, {0, 0, kInitial}, commands(1, 4, 1)}},
      {[large](replica::Log& log) {
         log.save(HardState{2, 0}, {command(3, 2, large)});
       },
       {{2, 0}, {0, 0, kInitial}, joined(commands(1, 2, 1), {command(3, 2, large)})}},
      {[mark](replica::Log& log) { log.compact(mark); }, {{2, 0}, mark, {command(3, 2, large)}}},
      {[](replica::Log& log) {
         log.save(HardState{3, 3}, {command(4, 3)});
       },
       {{3, 3}, mark, {command(3, 2, large), command(4, 3)}}},
  };
}

// A state machine that goes with it: what the third step compacts is applied.
raft::Index applied_after(std::size_t done) { return done < 2 ? 0 : 2; }

// Runs the script until a disk call fails. How many steps came back.
std::size_t run(LogMachine& machine, const std::vector<Step>& steps) {
  std::size_t done = 0;
  try {
    for (const Step& step : steps) {
      step.act(machine.log());
      ++done;
    }
  } catch (const store::Error&) {
  }
  return done;
}

// The step under way happened or not; those that came back happened.
void check_after(const Restored& restored, std::size_t done, const std::vector<Step>& steps,
                 const std::string& where) {
  const Expected before = done == 0 ? Expected{} : steps[done - 1].leaves;
  const Expected after = done == steps.size() ? before : steps[done].leaves;
  EXPECT_TRUE(what(restored) == before || what(restored) == after) << where;
  EXPECT_EQ(restored.distrusted_up_to, 0u) << where;
}

TEST(ReplicaLog, APowerCutAtAnyDiskCallLeavesWholeSteps) {
  const std::vector<Step> steps = script();
  std::uint64_t call = 1;
  for (bool was_cut = true; was_cut; ++call) {
    for (std::uint64_t seed = 0; seed < 5; ++seed) {
      LogMachine machine;
      machine.open();
      machine.disk().cut_power_after(call);
      const std::size_t done = run(machine, steps);
      was_cut = machine.disk().power_was_cut();
      machine.lose_power(seed);
      const Restored first = machine.open(applied_after(done));
      check_after(first, done, steps, "cut at call " + std::to_string(call));
      machine.lose_power(seed + 1);
      EXPECT_EQ(what(machine.open(applied_after(done))), what(first)) << "cut at call " << call;
    }
  }
  EXPECT_GT(call, 20u);
}

TEST(ReplicaLog, APowerCutDuringTheFirstStartLeavesANewLog) {
  bool was_cut = true;
  for (std::uint64_t call = 1; was_cut; ++call) {
    for (std::uint64_t seed = 0; seed < 5; ++seed) {
      LogMachine machine;
      machine.disk().cut_power_after(call);
      try {
        machine.open();
      } catch (const store::Error&) {
      }
      was_cut = machine.disk().power_was_cut();
      machine.lose_power(seed);
      check_after(machine.open(), 0, script(), "cut at call " + std::to_string(call));
    }
  }
}

TEST(ReplicaLog, WhatAStartFindsAfterAFailedCallOutlastsAPowerLoss) {
  const std::vector<Step> steps = script();
  bool struck = true;
  for (std::uint64_t call = 0; struck; ++call) {
    LogMachine machine;
    machine.open();
    machine.fail_one_call_after(call);
    const std::size_t done = run(machine, steps);
    struck = machine.disk().stats().injected_errors > 0;
    machine.crash();
    const Restored first = machine.open(applied_after(done));
    check_after(first, done, steps, "failed at call " + std::to_string(call));
    machine.lose_power(call);
    EXPECT_EQ(what(machine.open(applied_after(done))), what(first)) << "failed at call " << call;
  }
}

void expect_dropped(const Restored& restored) {
  EXPECT_EQ(restored.snapshot, (SnapshotMark{2, 5, kInitial}));
  EXPECT_TRUE(restored.log.empty());
  EXPECT_EQ(restored.distrusted_up_to, 12u);
  EXPECT_EQ(restored.hard_state, (HardState{5, 2}));
}

// The second start mends what the first process has left, and is stopped while it does so.
TEST(ReplicaLog, AStartThatIsStoppedTooLosesNothing) {
  const std::vector<Step> steps = script();
  bool struck = true;
  for (std::uint64_t call = 0; struck; ++call) {
    for (std::uint64_t next = 0; next < 40; ++next) {
      const std::string where = "calls " + std::to_string(call) + " and " + std::to_string(next);
      LogMachine machine;
      machine.open();
      machine.fail_one_call_after(call);
      const std::size_t done = run(machine, steps);
      struck = machine.disk().stats().injected_errors > 0;
      machine.crash();
      machine.fail_one_call_after(next);
      try {
        machine.open(applied_after(done));
      } catch (const store::Error&) {
      }
      machine.crash();
      machine.lose_power(call * 31 + next);
      const Restored found = machine.open(applied_after(done));
      check_after(found, done, steps, where);
      machine.lose_power(next);
      EXPECT_EQ(what(machine.open(applied_after(done))), what(found)) << where;
    }
  }
}

TEST(ReplicaLog, AByteThatRotsHarmsNothing) {
  LogMachine machine;
  machine.open();
  machine.log().save(HardState{5, 2}, commands(1, 12, 5));
  machine.log().compact({2, 5, kInitial});
  machine.close();
  const LogMachine::Files files = machine.files();
  ASSERT_GT(files.first.size(), 8192u);
  for (std::size_t at = 0; at < files.first.size(); at += files.first[at] == 0 ? 97 : 3) {
    machine.flip("-1", at);
    EXPECT_EQ(machine.open(4).log, commands(3, 12, 5)) << at;
    machine.put_back(files);
  }
}

// The disk may return the right bytes later.
TEST(ReplicaLog, ARecordWithoutASoundCopyIsAnErrorAndHarmsNothing) {
  LogMachine machine;
  machine.open();
  machine.log().save({}, commands(1, 6, 5));
  const std::string head = machine.read("-head");
  machine.log().save({}, commands(7, 12, 5));
  machine.close();
  const LogMachine::Files files = machine.files();
  machine.damage("-1", "data6");
  EXPECT_THROW(machine.open(4), store::Error);
  machine.put_back(files);
  EXPECT_EQ(machine.open(4).log, commands(1, 12, 5));
  machine.put_back(files);
  machine.damage("-1", "data12");
  EXPECT_THROW(machine.open(4), store::Error);
  machine.replace("-head",
                  head);  // a power loss may leave it, and then it may have torn the record
  EXPECT_EQ(machine.open(4).log, commands(1, 6, 5));
}

class DamagedLog : public testing::Test {
 protected:
  // The entries 11 and 12 are in the second file.
  DamagedLog() {
    machine.open();
    machine.log().save(HardState{5, 2}, commands(1, 10, 5));
    machine.log().compact({2, 5, kInitial});
    machine.log().save(HardState{5, 2}, commands(11, 12, 5));
    machine.close();
  }
  static constexpr std::size_t kPlace_bytes = 4096;  // of a head
  void damage_end(const char* name) { machine.flip(name, machine.read(name).size() - 1); }
  void damage_heads() {
    machine.flip("-head", 9);
    machine.flip("-head", kPlace_bytes + 9);
  }
  void expect_whole(const Restored& restored) {
    EXPECT_EQ(restored.hard_state, (HardState{5, 2}));
    EXPECT_EQ(restored.log, commands(3, 12, 5));
    EXPECT_EQ(restored.distrusted_up_to, 0u);
  }
  void expect_lost_vote(const Restored& restored) {
    EXPECT_EQ(restored.distrusted_up_to, UINT64_MAX);
    EXPECT_EQ(restored.hard_state.vote, raft::kNobody);
  }

  LogMachine machine;
};

TEST_F(DamagedLog, IsDistrustedUntilALeaderHasFilledIt) {
  machine.replace("-2", "");  // the last write was lost
  expect_dropped(machine.open(4));
  machine.log().save({}, commands(3, 12, 5));
  machine.close();
  EXPECT_EQ(machine.open(4).distrusted_up_to, 12u);  // also after a crash in between
  machine.log().trust();
  machine.close();
  expect_whole(machine.open(4));
}

TEST_F(DamagedLog, DamageOfBothCopiesInEitherFileIsAnError) {
  const LogMachine::Files files = machine.files();
  for (const auto& [name, text] : {std::pair("-1", "data5"), std::pair("-2", "data11")}) {
    damage_end(name);
    expect_whole(machine.open(4));
    machine.put_back(files);
    machine.damage(name, text);
    EXPECT_THROW(machine.open(4), store::Error);
    machine.put_back(files);
  }
  expect_whole(machine.open(4));
}

TEST_F(DamagedLog, NeedsOnlyTheFileThatHoldsItsEntries) {
  machine.open(4);
  machine.log().save({}, commands(3, 12, 5));
  machine.close();
  machine.damage("-1", "data5");
  expect_whole(machine.open(4));
}

TEST_F(DamagedLog, NoticesAWriteThatWasLost) {
  machine.open(4);
  machine.close();
  const std::string old = machine.read("-2");
  machine.open(4);
  machine.log().save(HardState{5, 2}, {{12, 6, raft::EntryKind::command, "another"}});
  machine.close();
  machine.replace("-2", old);
  expect_dropped(machine.open(4));  // though the old records are sound by themselves
}

TEST_F(DamagedLog, AWriteThatACrashHasTornWasNeverConfirmed) {
  const std::string whole = machine.read("-2");
  machine.open(4);
  machine.close();
  const std::string longer = machine.read("-2");
  ASSERT_GT(longer.size(), whole.size() + 20);
  const std::string head = machine.read("-head");
  machine.open(4);
  machine.log().save(HardState{6, 3}, commands(13, 14, 6));
  machine.close();
  for (const std::size_t torn : {1u, 17u, 40u}) {
    const std::string all = machine.read("-2");
    machine.replace("-2", all.substr(0, longer.size() + torn));
    machine.replace("-head", head);
    expect_whole(machine.open(4));
    machine.close();
    machine.replace("-2", all);
  }
}

TEST_F(DamagedLog, TheOtherCopyOfTheHeadCounts) {
  const std::string old = machine.read("-head");
  for (const auto& damage : std::vector<std::function<void()>>{
           [&] { machine.flip("-head", 9); }, [&] { machine.flip("-head", kPlace_bytes + 9); },
           [&] { damage_heads(); }, [&] { machine.replace("-head", ""); },
           [&] { machine.replace("-head", old); }}) {
    damage();
    expect_whole(machine.open(4));
    machine.close();
  }
}

TEST_F(DamagedLog, WithoutFilesThereIsNoVote) {
  for (const char* name : {"-1", "-2", "-head"}) {
    machine.replace(name, "");
  }
  const Restored restored = machine.open(4);
  expect_lost_vote(restored);
  EXPECT_EQ(restored.applied, 4u);
  EXPECT_TRUE(restored.log.empty());
  machine.close();
  expect_lost_vote(machine.open(4));  // which does not wear off
}

TEST_F(DamagedLog, AStateMachineAheadOfItProvesALoss) { expect_lost_vote(machine.open(13)); }

TEST_F(DamagedLog, AStateMachineThatForgotTakesTheLogWithIt) {
  const Restored restored = machine.open(0);
  EXPECT_EQ(restored.snapshot, (SnapshotMark{0, 0, kInitial}));
  EXPECT_TRUE(restored.log.empty());
  EXPECT_EQ(restored.distrusted_up_to, 12u);
  EXPECT_EQ(restored.hard_state, (HardState{5, 2}));
}

}  // namespace
}  // namespace replica_test
