// One file of the log, whose records lose copies.
#include "system/replica/log_file.h"

#include <gtest/gtest.h>

#include "simnet/disk.h"
#include "simnet/vfs.h"
#include "tests/system/replica/log_machine.h"

namespace replica_test {
namespace {

using replica::Copies;
using replica::LogFile;

class LogFileTest : public testing::Test {
 protected:
  // Three records, each of them twice.
  LogFileTest() {
    vfs.add_disk("n", disk);
    LogFile log(file);
    std::uint64_t last = 0;
    for (std::uint64_t number = 1; number <= 3; ++number) {
      replica::Head head;
      head.sequence = number;
      last = log.append(last, replica::encode(head), number - 1, {command(number, 1)});
    }
  }
  // The `copy`-th place that has the data of this entry.
  void damage(const std::string& data, int copy) {
    store::PlainFile plain(file);
    std::string bytes = plain.read(0, plain.size());
    std::size_t at = bytes.find(data);
    for (; copy > 1; --copy) {
      at = bytes.find(data, at + 1);
    }
    plain.write(at, "?");
  }
  std::vector<std::uint64_t> records(LogFile& log) {
    std::vector<std::uint64_t> found;
    log.read([&](const replica::Record& record) { found.push_back(record.head.sequence); });
    return found;
  }

  simnet::Disk disk;
  simnet::Vfs vfs{"log-file-test"};
  const env::DatabaseFile file{"/n/log-1", vfs.name()};
};

TEST_F(LogFileTest, OneSoundCopyIsEnough) {
  damage("data1", 1);
  damage("data2", 2);
  LogFile log(file);
  EXPECT_EQ(records(log), (std::vector<std::uint64_t>{1, 2, 3}));
  EXPECT_TRUE(log.is_damaged());
}

// A history is copied again from where it ends: a record behind damage would leave a gap.
TEST_F(LogFileTest, AHistoryEndsBeforeDamage) {
  damage("data1", 1);
  LogFile log(file, Copies::one);
  EXPECT_EQ(records(log), std::vector<std::uint64_t>());
}

TEST_F(LogFileTest, WhatIsReadAgainIsTheSame) {
  LogFile log(file);
  const std::vector<std::uint64_t> first = records(log);
  EXPECT_EQ(records(log), first);
  EXPECT_EQ(first.size(), 3u);
}

// A crash may have torn the first copy of the last record; then a start makes another one.
TEST_F(LogFileTest, TheLastRecordGetsItsSecondCopyBack) {
  damage("data3", 1);
  {
    LogFile log(file);
    records(log);
    log.write_last_again();
    log.sync();
  }
  damage("data3", 1);
  LogFile log(file);
  EXPECT_EQ(records(log), (std::vector<std::uint64_t>{1, 2, 3}));
}

// The disk returns other bytes than a moment ago.
TEST_F(LogFileTest, WrongBytesAreNotWrittenBack) {
  LogFile log(file);
  records(log);
  damage("data3", 1);
  log.write_last_again();
  damage("data3", 2);
  EXPECT_EQ(records(log), (std::vector<std::uint64_t>{1, 2, 3}));
  damage("data3", 1);
  EXPECT_THROW(log.write_last_again(), store::Error);
}

}  // namespace
}  // namespace replica_test
