// Guided campaigns over systems that are no universes.
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <stdexcept>

#include "tests/traces/fuzz/scripted_system.h"
#include "tests/traces/fuzz/support.h"
#include "traces/fuzz/merge.h"

namespace fuzz_test {
namespace {

using fuzz::Feature;

// Every run reaches the probe "a.common", and one seed in 50 also "a.rare", after a second.
fuzz::Result reaching(const fuzz::Task& task) {
  fuzz::Result result = holding(task.seed % 1000);
  const auto reach = [&](const char* probe) {
    result.features.push_back({simnet::hash_bytes(probe), Feature::Kind::probe, 1000, 0});
    result.probes[probe] = 1;
  };
  if (task.branch.empty()) {
    reach("a.common");
    if (task.seed % 50 == 7) {
      reach("a.rare");
    }
  }
  result.forks.resize(task.forks.size());
  return result;
}

class Search : public testing::Test {
 protected:
  Search() {
    options.search = fuzz::SearchMode::guided;
    options.schedule.runs = 150;
    system.run = reaching;
  }

  fuzz::Totals search(const char* name) {
    fuzz::CampaignFile file(folder.file(name), fuzz::Access::create);
    who.seed_base = options.schedule.seed_base;
    fuzz::Campaign campaign(file, who, 0);
    const fuzz::Surroundings around{
        now_us, [] { return false; },
        [this](const fuzz::FailedRun& run) { failed.push_back(run.task); },
        [this](const fuzz::FailedRun&, const std::string&, const std::string&) {
          return is_killed ? throw std::runtime_error("killed") : "t.json";
        },
        [](const fuzz::Totals&, std::int64_t) {}};
    fuzz::Fuzzer fuzzer(options, system, campaign, around);
    fuzzer.run();
    return fuzzer.totals();
  }
  fuzz::Overview shown(const char* name) const { return overview_of(folder.file(name)); }
  void fail_in_branches() {
    system.run = [](const fuzz::Task& task) {
      return task.branch.empty() ? reaching(task) : violating(task.seed, "twice");
    };
  }
  void merge(const char* into, const char* other) const {
    fuzz::CampaignFile all(folder.file(into), fuzz::Access::create);
    fuzz::CampaignFile part(folder.file(other), fuzz::Access::read);
    fuzz::merge(all.database(), part.database());
  }

  Folder folder;
  fuzz::FuzzerOptions options;
  fuzz::Identity who = identity();
  fuzz_test::ScriptedSystem system;
  std::vector<fuzz::Task> failed;
  bool is_killed = false;  // after a failure is reported, and before its trace is written
};

TEST_F(Search, BranchesOnlyFromRareFeatures) {
  fail_in_branches();
  const fuzz::Totals totals = search("c.db");
  EXPECT_EQ(totals.runs + totals.branches, 150U);
  ASSERT_FALSE(failed.empty());
  for (const fuzz::Task& task : failed) {
    EXPECT_EQ(task.seed % 50, 7U);
    EXPECT_LE(task.branch.at(0).at_ms, 1000);
  }
  const fuzz::Overview all = shown("c.db");
  ASSERT_EQ(all.findings.size(), 1U);
  EXPECT_TRUE(all.findings[0].is_branch);
  EXPECT_EQ(all.scenarios.at("quick").verdicts, (fuzz::Counts{{"holds", totals.runs}}));
  EXPECT_EQ(all.findings[0].count, totals.failed);
  EXPECT_EQ(all.search.failed, totals.failed);
}

TEST_F(Search, RunsOnlySeedsWhileEachReachesSomethingNew) {
  system.run = [](const fuzz::Task& task) {
    fuzz::Result result = holding(task.seed);
    result.features = {{task.seed, Feature::Kind::state, 1000, 0}};
    return result;
  };
  EXPECT_EQ(search("c.db").branches, 0U);
}

TEST_F(Search, NewPairsAloneLeaveBranchesHalfOfTheWork) {
  system.run = [](const fuzz::Task& task) {
    fuzz::Result result = holding(0);
    result.features = {{task.seed, Feature::Kind::pair, 1000, 0}};
    return result;
  };
  const fuzz::Totals totals = search("c.db");
  EXPECT_GT(totals.branches, 45U);
  EXPECT_LE(totals.branches, 75U);
}

TEST_F(Search, BlindBranchesBeginAnywhereAndGetHalfOfTheWork) {
  options.search = fuzz::SearchMode::branches;
  fail_in_branches();
  const fuzz::Totals totals = search("c.db");
  EXPECT_GT(totals.branches, 50U);
  EXPECT_LE(totals.branches, 76U);
  EXPECT_TRUE(std::ranges::any_of(
      failed, [](const fuzz::Task& task) { return task.branch.at(0).at_ms > 4000; }));
}

TEST_F(Search, AFailureOfAForkCountsOnlyIfItsBranchFailsFromTheStart) {
  system.about.forking = runs::Forking::branches;
  for (const bool is_real : {false, true}) {
    system.run = [is_real](const fuzz::Task& task) {
      fuzz::Result result = reaching(task);
      for (fuzz::Result& fork : result.forks) {
        fork.outcome = traces::Outcome::aborted;
      }
      return is_real && !task.branch.empty() ? violating(task.seed, "twice") : result;
    };
    const fuzz::Totals totals = search(is_real ? "a.db" : "b.db");
    EXPECT_GT(totals.branches, 0U);
    EXPECT_EQ(totals.failed, is_real ? totals.branches : 0);
  }
}

TEST_F(Search, TheBranchesOfAWorkerThatDiesAreRunOneByOne) {
  system.about.forking = runs::Forking::branches;
  system.run = [](const fuzz::Task& task) {
    if (!task.forks.empty() || !task.branch.empty()) {
      _exit(9);
    }
    return reaching(task);
  };
  search("c.db");
  ASSERT_FALSE(failed.empty());
  for (const fuzz::Task& task : failed) {
    EXPECT_EQ(task.branch.size(), 1U);
    EXPECT_TRUE(task.forks.empty());
  }
}

TEST_F(Search, TheNextCampaignRunsTheSuspectsThatWereLeft) {
  system.about.forking = runs::Forking::branches;
  system.run = [](const fuzz::Task& task) {
    fuzz::Result result = task.branch.empty() ? reaching(task) : violating(task.seed, "twice");
    for (fuzz::Result& fork : result.forks) {
      fork.outcome = traces::Outcome::aborted;
    }
    return result;
  };
  options.stops_at_first = true;
  ASSERT_EQ(search("c.db").failed, 1U);
  options.stops_at_first = false;
  options.schedule.runs = 1;
  EXPECT_GT(search("c.db").failed, 0U);
  EXPECT_EQ(search("c.db").failed, 0U);
  EXPECT_EQ(std::ranges::count(failed, failed[0].branch, &fuzz::Task::branch), 1);
}

TEST_F(Search, TheNextCampaignWritesTheTraceThatAKillHasPrevented) {
  fail_in_branches();
  is_killed = true;
  EXPECT_THROW(search("c.db"), std::runtime_error);
  ASSERT_EQ(shown("c.db").findings.at(0).trace, "");
  is_killed = false;
  options.stops_at_first = true;
  EXPECT_EQ(search("c.db").failed, 1U);
  EXPECT_EQ(failed.at(1).branch, failed.at(0).branch);
  EXPECT_EQ(shown("c.db").findings.at(0).trace, "t.json");
}

TEST_F(Search, GoesOnWithTheCorpusOfTheSameBuild) {
  const std::uint64_t branches = search("c.db").branches;
  options.schedule.seed_base = 1008;
  options.schedule.runs = 30;  // none of these seeds reaches the rare probe
  fail_in_branches();
  const fuzz::Totals totals = search("c.db");
  ASSERT_FALSE(failed.empty());
  EXPECT_LT(failed[0].seed, 1000U);
  EXPECT_EQ(shown("c.db").search.branches, branches + totals.branches);
}

TEST_F(Search, AnotherBuildRunsWhatReachedRareFeaturesAgain) {
  search("c.db");
  options.schedule.seed_base = 1008;
  options.schedule.runs = 30;
  for (const char* const build : {"2", "3", "4"}) {
    who.build = build;
    search("c.db");
    EXPECT_EQ(std::ranges::count(shown("c.db").search.probes, "a.rare"), 1) << build;
  }
  fuzz::CampaignFile file(folder.file("c.db"), fuzz::Access::read);
  EXPECT_EQ(file.database().integer("SELECT count(DISTINCT build) FROM corpus"), 2);
}

TEST_F(Search, ShardsMergeAndNothingCountsTwice) {
  fail_in_branches();
  options.schedule.shards = who.shards = 2;
  std::uint64_t branches = search("even.db").branches;
  options.schedule.shard = who.shard = 1;
  branches += search("odd.db").branches;
  EXPECT_EQ(shown("even.db").search.probes, std::vector<std::string>{"a.common"});
  for (const char* const part : {"even.db", "odd.db", "odd.db"}) {
    merge("all.db", part);
  }
  const fuzz::Overview all = shown("all.db");
  EXPECT_EQ(all.search.probes.size(), 2U);
  EXPECT_EQ(all.search.branches, branches);
  ASSERT_EQ(all.findings.size(), 1U);
  EXPECT_TRUE(all.findings[0].is_branch);
}

TEST_F(Search, ADamagedCorpusIsRefused) {
  search("c.db");
  fuzz::CampaignFile(folder.file("c.db"), fuzz::Access::write)
      .database()
      .execute("UPDATE corpus SET points = '[1]'");
  EXPECT_NE(refusal([this] { search("c.db"); }).find("c.db: this database is damaged"),
            std::string::npos);
}

TEST_F(Search, CanStopAtTheFirstFailure) {
  fail_in_branches();
  options.stops_at_first = true;
  EXPECT_EQ(search("c.db").failed, 1U);
}

}  // namespace
}  // namespace fuzz_test
