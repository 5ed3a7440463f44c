#include "system/store/snapshot.h"

#include <gtest/gtest.h>

#include "system/store/content_hash.h"
#include "system/store/header.h"
#include "system/store/page_image.h"
#include "tests/system/store/machine.h"
#include "tests/simnet/vfs/places.h"

namespace store_tests {
namespace {

using store::content_hash;
using store::Database;
using store::kPageBytes;

template <class Place>
class Snapshots : public ::testing::Test {
 protected:
  Snapshots() { fill(source_); }
  env::DatabaseFile file(const char* name) const { return {place_.path(name), place_.vfs()}; }

  Place place_;
  Database source_{file("source.db")};
};
using Places =
    ::testing::Types<vfs_tests::SimPlace<512>, vfs_tests::SimPlace<4096>, vfs_tests::UnixPlace>;
TYPED_TEST_SUITE(Snapshots, Places);

TYPED_TEST(Snapshots, GoThereAndBack) {
  const std::string snapshot = bytes_of(this->source_);
  const std::uint64_t hash = content_hash(this->source_);
  {
    Database other(this->file("other.db"));
    EXPECT_NE(content_hash(other), hash);
    replace(other, snapshot);
    EXPECT_EQ(content_hash(other), hash);
    EXPECT_EQ(bytes_of(other), snapshot) << "a snapshot says nothing of the past";
    other.run("INSERT INTO ticket VALUES (10000, 'x', 'y')");
    EXPECT_NE(content_hash(other), hash);
    replace(other, snapshot);
  }
  Database again(this->file("other.db"));
  EXPECT_EQ(content_hash(again), hash);
  EXPECT_EQ(bytes_of(again), snapshot);
}

TYPED_TEST(Snapshots, OfAndIntoMemory) {
  Database memory(env::DatabaseFile{":memory:", this->place_.vfs()});
  replace(memory, bytes_of(this->source_));
  EXPECT_EQ(content_hash(memory), content_hash(this->source_));
  EXPECT_EQ(bytes_of(memory), bytes_of(this->source_));
}

TYPED_TEST(Snapshots, ReplaceLongByShortAndShortByLong) {
  Database small(this->file("small.db"));
  small.execute("CREATE TABLE t(x); INSERT INTO t VALUES (1)");
  const std::string short_one = bytes_of(small);
  const std::string long_one = bytes_of(this->source_);
  ASSERT_LT(short_one.size() * 10, long_one.size());
  replace(small, long_one);
  EXPECT_EQ(bytes_of(small), long_one);
  EXPECT_EQ(raw_bytes(this->file("small.db")).size(), long_one.size());
  replace(small, short_one);
  EXPECT_EQ(bytes_of(small), short_one);
  EXPECT_EQ(raw_bytes(this->file("small.db")).size(), short_one.size());
}

TYPED_TEST(Snapshots, StatementsGoOnWithTheNewContent) {
  const std::string before = bytes_of(this->source_);
  const auto count = [&] {
    store::Query query = this->source_.query("SELECT count(*) FROM ticket");
    query.step();
    return query.integer(0);
  };
  const std::int64_t rows = count();
  this->source_.run("DELETE FROM ticket WHERE id <= ?1", 20);
  EXPECT_LT(count(), rows);
  replace(this->source_, before);
  EXPECT_EQ(count(), rows);
  EXPECT_GT(this->source_.run("DELETE FROM ticket WHERE id <= ?1", 20), 0);
}

TYPED_TEST(Snapshots, AreForQuietMoments) {
  const std::string snapshot = bytes_of(this->source_);
  {
    store::Transaction transaction(this->source_);
    this->source_.run("DELETE FROM ticket");
    EXPECT_EQ(code_of([&] { bytes_of(this->source_); }), SQLITE_BUSY);
    EXPECT_EQ(code_of([&] { replace(this->source_, snapshot); }), SQLITE_MISUSE);
  }
  {
    store::Query query = this->source_.query("SELECT id FROM ticket");
    ASSERT_TRUE(query.step());
    EXPECT_EQ(bytes_of(this->source_), snapshot);
    EXPECT_EQ(code_of([&] { replace(this->source_, snapshot); }), SQLITE_BUSY);
    EXPECT_TRUE(query.step());
  }
  EXPECT_EQ(bytes_of(this->source_), snapshot);
}

// Bytes that are no snapshot.

class Refusals : public ::testing::Test {
 protected:
  Refusals() {
    fill(database_, 60);
    snapshot_ = bytes_of(database_);
    database_.run("DELETE FROM lock");
    hash_ = content_hash(database_);
  }
  // The code, after a look whether anything has happened.
  int code(const std::string& bytes) {
    const int code = code_of([&] { replace(database_, bytes); });
    EXPECT_EQ(content_hash(database_), hash_);
    return code;
  }
  std::string with(std::size_t at, char value) const {
    std::string bytes = snapshot_;
    bytes[at] = value;
    return bytes;
  }

  Database database_{env::DatabaseFile{":memory:", ""}};
  std::string snapshot_;
  std::uint64_t hash_ = 0;
};

TEST_F(Refusals, OfOtherThings) {
  EXPECT_EQ(code(""), SQLITE_NOTADB);
  EXPECT_EQ(code("SQLite format 3"), SQLITE_NOTADB);
  EXPECT_EQ(code(std::string(50 * kPageBytes, '\0')), SQLITE_NOTADB);
  EXPECT_EQ(code(with(3, 'x')), SQLITE_NOTADB);
}

TEST_F(Refusals, OfOtherFormats) {
  EXPECT_EQ(code(with(store::header::kPageSize, 8)), SQLITE_NOTADB);
  EXPECT_EQ(code(with(store::header::kReserved, 0)), SQLITE_NOTADB);
  EXPECT_EQ(code(with(store::header::kReserved, 9)), SQLITE_NOTADB);
  EXPECT_EQ(code(with(store::header::kReadVersion, 2)), SQLITE_NOTADB);
}

TEST_F(Refusals, OfEveryTruncation) {
  for (std::size_t size = 0; size < snapshot_.size(); size += 256) {
    EXPECT_NE(code(snapshot_.substr(0, size)), SQLITE_OK) << size;
  }
  EXPECT_EQ(code(snapshot_ + std::string(kPageBytes, '\0')), SQLITE_CORRUPT);
  EXPECT_EQ(code(snapshot_ + "x"), SQLITE_CORRUPT);
}

TEST_F(Refusals, OfDamageInAnyPage) {
  for (std::size_t at = 600; at < snapshot_.size(); at += kPageBytes / 2) {
    const int found = code(with(at, static_cast<char>(snapshot_[at] ^ 4)));
    EXPECT_TRUE(found == SQLITE_CORRUPT || found == SQLITE_IOERR_DATA) << at << ": " << found;
  }
}

// Pages with fitting checksums whose content contradicts itself.
TEST_F(Refusals, OfBrokenStructure) {
  std::string bytes = snapshot_;
  std::swap_ranges(bytes.begin() + 2 * kPageBytes, bytes.begin() + 3 * kPageBytes,
                   bytes.begin() + 5 * kPageBytes);
  store::seal_snapshot(bytes);
  EXPECT_NE(code(bytes), SQLITE_OK);
}

// Mutated snapshots whose checksums fit, so that SQLite itself gets to read them.
TEST(HostileSnapshots, AreAnErrorOrAValidDatabase) {
  Database source(env::DatabaseFile{":memory:", ""});
  fill(source, 60);
  const std::string snapshot = bytes_of(source);
  Machine machine;
  int taken = 0;
  for (std::uint64_t round = 0; round < 10'000; ++round) {
    const simnet::StreamKey draws = simnet::StreamKey(round).child("mutations");
    std::string bytes = snapshot;
    std::uint64_t next = 0;
    const auto below = [&](std::uint64_t limit) { return simnet::below(draws.at(next++), limit); };
    for (std::uint64_t left = 1 + below(4); left > 0; --left) {
      // Where the structure is: the beginning of a page, or anywhere.
      const std::uint64_t page = below(bytes.size() / kPageBytes) * kPageBytes;
      const std::uint64_t at = page + below(below(2) == 0 ? 120 : kPageBytes);
      bytes[at] = static_cast<char>(below(3) == 0 ? below(256) : bytes[at] ^ (1 << below(8)));
    }
    if (round % 10 != 0) {
      store::seal_snapshot(bytes);
    }
    Database target(machine.file(std::to_string(round % 8)));
    const bool accepted = code_of([&] { replace(target, bytes); }) == SQLITE_OK;
    taken += accepted ? 1 : 0;
    if (accepted) {
      EXPECT_NO_THROW(bytes_of(target)) << "round " << round;
      code_of([&] { content_hash(target); });
    }
  }
  std::printf("    %d of 10,000 taken\n", taken);
  EXPECT_GT(taken, 100);
  EXPECT_LT(taken, 9'000);
}

TEST(PreparedContent, IsWhatTheStatementsWouldHaveMade) {
  Machine machine;
  const std::string sql =
      "CREATE TABLE t(k TEXT PRIMARY KEY) WITHOUT ROWID; INSERT INTO t VALUES('a');";
  Database made(machine.file("made.db"));
  made.execute(sql.c_str());
  Database copied(machine.file("copied.db"));
  copied.begin_with(Database::prepare_content(sql));
  EXPECT_EQ(store::page_image(made), store::page_image(copied));
  EXPECT_THROW(copied.begin_with(Database::prepare_content(sql)), store::Error) << "not empty";
}

TEST(PreparedContent, TakesNoRandomNumbers) {
  const auto next_number = [] {
    std::uint64_t number = 0;
    sqlite3_randomness(sizeof number, &number);
    return number;
  };
  next_number();  // the first one seeds the generator
  sqlite3_test_control(SQLITE_TESTCTRL_PRNG_SAVE);
  const std::uint64_t expected = next_number();
  sqlite3_test_control(SQLITE_TESTCTRL_PRNG_RESTORE);
  Database::prepare_content("CREATE TABLE t(x); INSERT INTO t VALUES (1);");
  EXPECT_EQ(next_number(), expected);
}

}  // namespace
}  // namespace store_tests
