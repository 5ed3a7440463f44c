#include "traces/fuzz/notes.h"

#include <gtest/gtest.h>

#include "tests/traces/fuzz/support.h"
#include "traces/fuzz/merge.h"

namespace fuzz_test {
namespace {

fuzz::RunRow idle_run(std::uint64_t seed, std::set<std::string> idle) {
  fuzz::RunRow run;
  run.task.seed = seed;
  run.verdict = "holds";
  run.digest = seed;
  run.idle = std::move(idle);
  return run;
}

void record_idle_run(const std::string& path, std::uint64_t seed, std::set<std::string> idle) {
  fuzz::CampaignFile file(path, fuzz::Access::create);
  fuzz::Campaign campaign(file, identity(), 0);
  campaign.add(idle_run(seed, std::move(idle)));
  campaign.flush(1);
}

std::set<std::string> idle_in(const std::string& path) {
  return overview_of(path).scenarios.begin()->second.idle;
}

TEST(Notes, APropertyIsIdleOnlyIfItIsInAllRunsAlsoOfResumedAndMergedCampaigns) {
  const Folder folder;
  record_idle_run(folder.file("a.db"), 1, {"S1", "S2", "S3"});
  record_idle_run(folder.file("a.db"), 2, {"S2", "S3", "S4"});
  EXPECT_EQ(idle_in(folder.file("a.db")), (std::set<std::string>{"S2", "S3"}));
  record_idle_run(folder.file("b.db"), 3, {"S1", "S3"});
  {
    fuzz::CampaignFile into(folder.file("a.db"), fuzz::Access::write);
    fuzz::CampaignFile other(folder.file("b.db"), fuzz::Access::read);
    fuzz::merge(into.database(), other.database());
  }
  EXPECT_EQ(idle_in(folder.file("a.db")), std::set<std::string>{"S3"});
}

TEST(Notes, ADatabaseWithoutThemOpensAndGoesOn) {
  const Folder folder;
  const std::string path = folder.file("a.db");
  record_idle_run(path, 1, {"S1"});
  {
    fuzz::CampaignFile file(path, fuzz::Access::write);
    file.database().execute("DROP TABLE idle; DROP TABLE known; DROP TABLE folder");
    EXPECT_EQ(fuzz::last_campaign(file.database()).folder, "");
  }
  EXPECT_TRUE(idle_in(path).empty());
  record_idle_run(path, 2, {"S2"});
  EXPECT_EQ(idle_in(path), std::set<std::string>{"S2"});
}

TEST(Notes, ATraceThatNoLongerFailsGivesWayToALargerOne) {
  const Folder folder;
  fuzz::CampaignFile file(folder.file("a.db"), fuzz::Access::create);
  fuzz::Campaign campaign(file, identity(), 0);
  campaign.set_trace(campaign.add_failure(idle_run(1, {}), {}).finding, "1.json");
  EXPECT_FALSE(campaign.add_failure(idle_run(2, {}), {}).smallest);
  campaign.outdate({"1.json"});
  EXPECT_TRUE(campaign.add_failure(idle_run(3, {}), {}).smallest);
}

}  // namespace
}  // namespace fuzz_test
