// The file that describes a lottery in several processes, and what is said about a wrong one.
#include "system/serve/plan.h"

#include <gtest/gtest.h>

#include "system/rpc/codec.h"
#include "tests/support/folder.h"

namespace serve {
namespace {

class PlanTest : public testing::Test {
 protected:
  PlanTest() {
    std::filesystem::create_directory(folder.file("keys"));
    write_secrets(folder.file("keys"), new_secrets(60));
    int port = 7100;
    for (const lottery::Site& site : lottery::sites_of({.apps = 1, .voters = 3})) {
      ClusterSite row;
      row.name = site.name;
      row.role = lottery::traits_of(site.role).name;
      row.address = "127.0.0.1:" + std::to_string(port++);
      row.replica = static_cast<std::int64_t>(site.replica);
      row.learner = site.learner;
      file.sites.push_back(row);
    }
  }

  Plan read(std::vector<std::string> here = {}) {
    return plan_cluster(folder.write("deployment.json", rpc::encode(file)), folder.file("keys"),
                        std::move(here));
  }
  // What is wrong, without the name of the file.
  std::string complaint(std::vector<std::string> here = {}) {
    try {
      read(std::move(here));
    } catch (const StartError& error) {
      const std::string text = error.what();
      const std::string name = folder.file("deployment.json") + ": ";
      return text.starts_with(name) ? text.substr(name.size()) : text;
    }
    return {};
  }

  support::Folder folder;
  ClusterFile file;
};

TEST_F(PlanTest, KnowsWhoIsWhere) {
  const Plan plan = read({"edge-1"});
  EXPECT_EQ(plan.here, std::vector<std::string>{"edge-1"});
  EXPECT_EQ(plan.gates.at("edge-1").port, 7100);
  EXPECT_EQ(lottery::ledger_members(plan.sites).size(), 5u);
  EXPECT_EQ(plan.secrets.draw_every_s, 60);
}

TEST_F(PlanTest, NamesTheMemberThatIsWrong) {
  file.sites[0].role = "egde";
  EXPECT_EQ(complaint(),
            "sites[0].role: \"egde\" is none of edge, app, controller, backoffice, auditor, bank, "
            "beacon, provider, ledger");
  file.sites[0].role = "edge";
  file.sites[1].address = "7101";
  EXPECT_EQ(complaint(),
            "sites[1].address: \"7101\" is no address with a port, such as 10.0.0.7:7100");
  file.sites[1].address = "a:1";
  file.sites[1].name = "edge-1";
  EXPECT_EQ(complaint(), "sites[1].name: another server is called edge-1");
  file.sites[1].name = "../up";
  EXPECT_EQ(complaint(), "sites[1].name: \"../up\" cannot name a folder and a certificate");
  file.sites[1].name = "app-1";
  file.sites.back().replica = 1;
  EXPECT_EQ(complaint(), "sites[" + std::to_string(file.sites.size() - 1) +
                             "].replica: another replica has the number 1");
}

TEST_F(PlanTest, MissesWhatALotteryNeeds) {
  EXPECT_EQ(complaint({"edge-9"}),
            "--site: " + folder.file("deployment.json") + " has no server called edge-9");
  std::erase_if(file.sites, [](const ClusterSite& site) { return site.role == "bank"; });
  EXPECT_EQ(complaint(), "sites: a lottery needs a server with the role bank");
}

TEST_F(PlanTest, FillsInWhatIsLeftOutAndNamesWhatIsUnknown) {
  const std::string deployment =
      folder.write("deployment.json",
                   R"({"format": 1, "sites": [{"name": "a", "role": "app", "adress": "x"}]})");
  try {
    read_cluster(deployment);
    ADD_FAILURE() << "a misspelt member was taken";
  } catch (const StartError& error) {
    EXPECT_EQ(error.what(), deployment + ": sites[0].adress: nobody knows this member");
  }
  folder.write("deployment.json",
               R"({"format": 1, "sites": [{"name": "a", "role": "app", "address": "x:1"}]})");
  EXPECT_EQ(read_cluster(deployment).sites.front().region, "centre");
}

}  // namespace
}  // namespace serve
