// A defect of SQLite 3.40.1 that the crash tests found: with a write-ahead log, a commit
// whose transaction outgrew the page cache and went back to a savepoint can be
// acknowledged and yet not be in the log for whoever reads it afresh. No power loss is
// needed: the files as they lie after the commit, which is what the next process finds
// after this one is killed, hold an older state, or a corrupt one. It happens on real
// files just as well, so it is no artefact of the simulation. A version of SQLite without
// the defect passes too: both sides must agree, that is all.

#include <gtest/gtest.h>

#include "tests/simnet/vfs/books.h"
#include "tests/simnet/vfs/places.h"
#include "tests/simnet/vfs/raw_file.h"

namespace vfs_tests {
namespace {

constexpr int kWorkloads = 6;
constexpr int kSavepointTransactions = 10;
constexpr std::uint64_t kFirstSeed = 612;
constexpr const char* kPragmas =
    "PRAGMA page_size=1024; PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL;"
    "PRAGMA wal_autocheckpoint=20;";

void copy(const char* vfs, const std::string& from, const std::string& to) {
  RawFile source(vfs);
  RawFile target(vfs);
  const int fresh = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_MAIN_DB;
  if (source.open(from, SQLITE_OPEN_READONLY | SQLITE_OPEN_MAIN_DB) == SQLITE_OK) {
    ASSERT_EQ(target.open(to, fresh), SQLITE_OK);
    ASSERT_EQ(target.truncate(0), SQLITE_OK);
    ASSERT_EQ(target.write(source.content(), 0), SQLITE_OK);
  }
}

// How many of the workloads leave files in which an acknowledged commit is not to be found.
template <class Place>
int workloads_with_a_loss(bool savepoints) {
  int losses = 0;
  for (std::uint64_t seed = kFirstSeed; seed < kFirstSeed + kWorkloads; ++seed) {
    const Books books(Shape::spilling, seed, kSavepointTransactions, savepoints);
    const Place place;
    // The default VFS is the place's: the last one registered, or SQLite's own.
    Session session(books, place.path("a.db"), kPragmas);
    bool lost = false;
    for (int number = 1; number <= kSavepointTransactions && !lost; ++number) {
      const Progress progress = session.run(number, number);
      EXPECT_EQ(progress.acknowledged, number);
      copy(place.vfs(), place.path("a.db"), place.path("b.db"));
      copy(place.vfs(), place.path("a.db-wal"), place.path("b.db-wal"));
      lost = judge(books, place.path("b.db"), progress).symptom != Symptom::none;
    }
    losses += lost ? 1 : 0;
  }
  return losses;
}

TEST(WalSavepoint, TheSimulationShowsWhatRealFilesShow) {
  const int simulated = workloads_with_a_loss<SimPlace<512>>(true);
  const int real = workloads_with_a_loss<UnixPlace>(true);
  std::printf("    SQLite %s: commits lost in %d of %d workloads, on real files in %d\n",
              sqlite3_libversion(), simulated, kWorkloads, real);
  EXPECT_EQ(simulated > 0, real > 0);
}

TEST(WalSavepoint, WithoutSavepointsNothingIsLost) {
  EXPECT_EQ(workloads_with_a_loss<SimPlace<512>>(false), 0);
  EXPECT_EQ(workloads_with_a_loss<UnixPlace>(false), 0);
}

}  // namespace
}  // namespace vfs_tests
