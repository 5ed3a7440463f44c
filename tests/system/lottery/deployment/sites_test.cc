#include "system/lottery/deployment/sites.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

namespace lottery_test {
namespace {

using namespace lottery;

std::vector<std::string> names(const std::vector<Site>& sites) {
  std::vector<std::string> names;
  for (const Site& site : sites) {
    names.push_back(site.name);
  }
  return names;
}

TEST(Sites, NamesAndReplicasAreUnique) {
  const std::vector<Site> sites = sites_of({});
  const std::vector<std::string> all = names(sites);
  EXPECT_EQ(std::set<std::string>(all.begin(), all.end()).size(), all.size());
  std::set<std::uint64_t> replicas;
  for (const LedgerMember& member : ledger_members(sites)) {
    replicas.insert(member.id);
  }
  EXPECT_EQ(replicas, (std::set<std::uint64_t>{1, 2, 3, 4, 5, 6, 7}));
}

TEST(Sites, AnyRegionMayBeLost) {
  for (const std::int64_t voters : {3, 5, 7}) {
    std::map<std::string, std::int64_t> voters_in;
    for (const Site& site : sites_of({.voters = voters})) {
      voters_in[site.region] += site.role == Role::ledger && !site.learner ? 1 : 0;
    }
    for (const auto& [region, count] : voters_in) {
      EXPECT_GT((voters - count) * 2, voters) << region;
    }
  }
}

std::map<std::string, int> tiers(const std::vector<traffic::Target>& targets) {
  std::map<std::string, int> result;
  for (const traffic::Target& target : targets) {
    result[target.endpoint.host] = target.tier;
  }
  return result;
}

TEST(Sites, UsersAndEdgesSeeTheNearestServersFirst) {
  using Tiers = std::map<std::string, int>;
  const std::vector<Site> sites = sites_of({.edges = 3, .apps = 3});  // centre, east, west
  EXPECT_EQ(tiers(edges_near(sites, "east")), (Tiers{{"edge-1", 1}, {"edge-2", 0}, {"edge-3", 2}}));
  EXPECT_EQ(tiers(apps_of_edge(sites, "west")), (Tiers{{"app-1", 1}, {"app-2", 2}, {"app-3", 0}}));
  EXPECT_EQ(tiers(apps_of_edge(sites_of({.edges = 1, .apps = 3}), "centre")),
            (Tiers{{"app-1", 0}, {"app-2", 0}, {"app-3", 0}}))
      << "a single edge uses all alike";
}

TEST(Sites, AServerMoreChangesNoOther) {
  const std::vector<Site> before = sites_of({});
  const std::vector<Site> after = sites_of({.edges = 2, .apps = 3, .controllers = 3});
  for (const Site& site : before) {
    const auto same = std::ranges::find(after, site.name, &Site::name);
    ASSERT_NE(same, after.end()) << site.name;
    EXPECT_EQ(same->region, site.region);
    EXPECT_EQ(same->replica, site.replica);
  }
  EXPECT_EQ(after.size(), before.size() + 3);
}

}  // namespace
}  // namespace lottery_test
