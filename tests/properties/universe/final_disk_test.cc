// The disk of a replica that stopped while it installed a snapshot is read as its next start would.
#include "properties/lottery/universe/final_disk.h"

#include <gtest/gtest.h>

#include "tests/support/folder.h"

namespace properties {
namespace {

// A log of the entries 1 and 2 in which the install of a snapshot at entry 9 has begun, and books
// at the entry `applied`.
void stop_during_install(const support::Folder& folder, std::int64_t applied) {
  const raft::Configuration members{{1, 2, 3}, {}};
  replica::Log log({folder.file("log"), ""}, members);
  log.recover(0);
  log.save(std::nullopt, {{1, 1, raft::EntryKind::no_op, ""}, {2, 1, raft::EntryKind::no_op, ""}});
  log.begin_install({9, 4, members}, std::nullopt);
  store::Database books({folder.file("books.db"), ""});
  lottery::LedgerState state(books);
  lottery::Entry entry;
  for (entry.index = 1; entry.index <= applied; ++entry.index) {
    state.apply(entry);
  }
  state.commit();
}

TEST(FinalDisk, ALogEndsAtTheSnapshotThatHasBecomeTheState) {
  const support::Folder folder;
  stop_during_install(folder, 9);
  FinalDisk disk(1, folder.path(), "");
  EXPECT_EQ(disk.last(), (std::pair<raft::Term, raft::Index>(4, 9)));
  const FinalReplica replica = disk.state(9);
  EXPECT_EQ(replica.applied_index, 9);
  EXPECT_EQ(replica.log_first, 10);
  EXPECT_TRUE(replica.log.empty());
}

TEST(FinalDisk, AnInstallThatHasNotReplacedTheStateIsForgotten) {
  const support::Folder folder;
  stop_during_install(folder, 1);
  FinalDisk disk(1, folder.path(), "");
  EXPECT_EQ(disk.last(), (std::pair<raft::Term, raft::Index>(1, 2)));
  const FinalReplica replica = disk.state(2);
  EXPECT_EQ(replica.applied_index, 2);
  EXPECT_EQ(replica.log_first, 1);
}

}  // namespace
}  // namespace properties
