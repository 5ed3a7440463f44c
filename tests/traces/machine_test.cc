// The number of jobs follows the affinity mask and the quotas of control groups.
#include "properties/engine/processes/machine.h"

#include <gtest/gtest.h>
#include <sched.h>

#include <filesystem>

#include "properties/engine/processes/apart.h"
#include "properties/engine/processes/cgroup.h"
#include "tests/support/folder.h"

namespace machine_test {
namespace {

class Cgroups : public testing::Test {
 protected:
  void put(const std::string& path, const std::string& text) const {
    std::filesystem::create_directories(std::filesystem::path(root_.file(path)).parent_path());
    root_.write(path, text + "\n");
  }
  std::size_t quota() const { return terminal::cgroup_processors(root_.path()).value_or(0); }
  std::uint64_t memory() const { return terminal::cgroup_memory_bytes(root_.path()).value_or(0); }

 private:
  support::Folder root_;
};

TEST_F(Cgroups, TheSmallestQuotaOfAllAncestorsCounts) {
  put("proc/self/mountinfo", "30 1 0:26 / /c\\040g rw shared:4 - cgroup2 cgroup2 rw");
  put("proc/self/cgroup", "0::/a/b:c");
  put("c g/a/b:c/cpu.max", "max 100000");
  EXPECT_EQ(quota(), 0U);
  put("c g/a/b:c/cpu.max", "800000 100000");
  EXPECT_EQ(quota(), 8U);
  put("c g/a/cpu.max", "250000 100000");
  EXPECT_EQ(quota(), 3U);
  put("c g/cpu.max", "1000 100000");
  EXPECT_EQ(quota(), 1U);
}

TEST_F(Cgroups, AContainerOfVersionOneSeesOnlyItsOwnPart) {
  put("proc/self/mountinfo",
      "31 1 0:27 /box /set rw - cgroup cgroup rw,cpuset\n"
      "32 1 0:28 /box /cpu rw - cgroup cgroup rw,cpu,cpuacct");
  put("proc/self/cgroup", "3:cpuset:/box/other\n2:cpu,cpuacct:/box/job\n0::/");
  for (const std::string folder : {"cpu", "cpu/job", "cpu/other", "set"}) {
    put(folder + "/cpu.cfs_period_us", "50000");
    put(folder + "/cpu.cfs_quota_us", "50000");
  }
  put("cpu/job/cpu.cfs_quota_us", "-1");
  put("cpu/cpu.cfs_quota_us", "200000");
  EXPECT_EQ(quota(), 4U);
  put("cpu/job/cpu.cfs_quota_us", "100000");
  EXPECT_EQ(quota(), 2U);
  put("proc/self/cgroup", "2:cpu,cpuacct:/boxes");
  EXPECT_EQ(quota(), 0U);
}

TEST_F(Cgroups, TheSmallestLimitOfMemoryCountsInBothVersions) {
  put("proc/self/mountinfo",
      "30 1 0:26 / /two rw - cgroup2 cgroup2 rw\n"
      "31 1 0:27 / /one rw - cgroup cgroup rw,memory");
  put("proc/self/cgroup", "2:memory:/job\n0::/a/b");
  put("two/a/b/memory.max", "max");
  EXPECT_EQ(memory(), 0U);
  put("two/a/memory.max", "8000000000");
  EXPECT_EQ(memory(), 8'000'000'000U);
  put("one/job/memory.limit_in_bytes", "5000000000");
  EXPECT_EQ(memory(), 5'000'000'000U);
}

TEST_F(Cgroups, WhatCannotBeReadIsNoQuota) {
  EXPECT_EQ(quota(), 0U);
  put("proc/self/mountinfo", "nonsense\n\n30 1 0:26 / /cg rw - cgroup2 cgroup2 rw");
  put("proc/self/cgroup", "0::/");
  for (const char* text : {"", "100000", "100000 0", "-5 -5", "many 100000"}) {
    put("cg/cpu.max", text);
    EXPECT_EQ(quota(), 0U) << text;
  }
  put("cg/cpu.max", "100000 100000");
  put("proc/self/cgroup", "0::/../outside");
  EXPECT_EQ(quota(), 0U);
}

TEST(Processors, FollowTheAffinityMask) {
  const auto pinned = [] {
    cpu_set_t one{};
    CPU_SET(sched_getcpu(), &one);
    sched_setaffinity(0, sizeof one, &one);
    return std::to_string(terminal::processors());
  };
  EXPECT_EQ(traces::Apart(pinned).wait(), "1");
}

}  // namespace
}  // namespace machine_test
