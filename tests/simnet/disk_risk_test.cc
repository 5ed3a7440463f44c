// What a disk says that a power loss could take, and what it then takes.
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "tests/simnet/disk_support.h"

namespace simnet {
namespace {

class DiskRisk : public DiskTest {
 protected:
  DiskHandle stored(std::string_view name, std::string_view content) {
    DiskHandle file = open(name);
    EXPECT_EQ(file.write(0, bytes_of(content)), DiskStatus::ok);
    EXPECT_EQ(file.sync(), DiskStatus::ok);
    return file;
  }
  // The names that power losses leave after a is created, a is renamed to b, old is removed and c
  // is created.
  std::set<std::string> names_after_power_losses() {
    std::set<std::string> seen;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
      disk_.lose_everything();
      disk_.power_on();
      stored("old", "x");
      open("a");
      disk_.rename("a", "b");
      disk_.remove("old", false);
      open("c");
      reboot(draw_of(seed));
      std::string names;
      for (const std::string& name : disk_.files()) {
        names += name + " ";
      }
      seen.insert(names);
    }
    return seen;
  }
};

TEST_F(DiskRisk, FollowsWritesSyncsAndCrashes) {
  DiskHandle file = open("a");
  file.write(0, bytes_of("data"));
  EXPECT_EQ(disk_.at_risk("a"), (AtRisk{.content = true, .own_writes = true, .name = true}));
  file.sync_content();
  EXPECT_EQ(disk_.at_risk("a"), AtRisk{.name = true});
  disk_.sync_names();
  EXPECT_EQ(disk_.at_risk("a"), AtRisk{});
  file.truncate(2);
  EXPECT_EQ(disk_.at_risk("a"), AtRisk{.truncation = true});
  file.write(0, bytes_of("x"));
  disk_.process_crash();
  EXPECT_EQ(disk_.at_risk("a"), (AtRisk{.content = true, .truncation = true}));
  EXPECT_EQ(disk_.at_risk("missing"), AtRisk{});
}

TEST_F(DiskRisk, StaysAfterAFailedSyncUntilTheBytesAreWrittenAgain) {
  DiskHandle file = stored("a", "old");
  file.write(0, bytes_of("new"));
  DiskFaults faults;
  faults.sync_error.fail = 1;
  faults.failed_sync = FailedSync::clean;
  disk_.set_faults(faults);
  ASSERT_EQ(file.sync(), DiskStatus::io_error);
  ASSERT_EQ(file.sync(), DiskStatus::ok);
  EXPECT_EQ(disk_.at_risk("a"), AtRisk{.content = true});
  file.write(0, bytes_of("new"));
  file.sync();
  EXPECT_EQ(disk_.at_risk("a"), AtRisk{});
}

TEST_F(DiskRisk, IsAskedBeforeContentIsDropped) {
  std::vector<std::string> dropped;
  disk_.on_drop([&](std::string_view file) { dropped.push_back(live(file)); });
  DiskHandle first = stored("a", "one");
  stored("b", "two");
  first.truncate(3);
  first.truncate(2);
  disk_.rename("a", "b");
  disk_.rename("b", "c");
  disk_.remove("c", false);
  EXPECT_EQ(dropped, (std::vector<std::string>{"one", "two", "on"}));
}

TEST_F(DiskRisk, OrderedNamesAreLeftAsTheyWereAtSomeMoment) {
  EXPECT_TRUE(names_after_power_losses().contains("c old "));
  disk_.set_options({.ordered_names = true});
  EXPECT_EQ(names_after_power_losses(),
            (std::set<std::string>{"old ", "a old ", "b old ", "b ", "b c "}));
}

TEST_F(DiskRisk, AFullDiskSaysHowMuchItTookAndAllocatesNothing) {
  DiskHandle file = stored("a", std::string(500, 'x'));
  DiskFaults faults;
  faults.capacity_bytes = 500;
  disk_.set_faults(faults);
  EXPECT_TRUE(disk_.is_full());
  std::size_t took = 0;
  EXPECT_EQ(file.write(500, bytes_of(std::string(100, 'y')), took), DiskStatus::no_space);
  EXPECT_EQ(took, 12U);
  EXPECT_EQ(file.allocate(4096), DiskStatus::no_space);
  EXPECT_EQ(live("a").size(), 512U);
}

}  // namespace
}  // namespace simnet
