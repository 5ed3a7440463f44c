// Who votes while a replica is away.
#include "system/lottery/simulated/staff/stand_in.h"

#include <gtest/gtest.h>

#include "system/lottery/deployment/sites.h"

namespace lottery {
namespace {

std::string stand_in(const DeploymentSize& size, const std::string& leaving) {
  const LedgerMembers members = ledger_members(sites_of(size));
  for (const LedgerMember& member : members) {
    if (member.host == leaving) {
      const std::optional<LedgerMember> found = stand_in_for(members, member);
      return found ? found->host : "nobody";
    }
  }
  return "no such member";
}

// The voters are 2, 2 and 1 by region, and only a third one in the west keeps any region
// expendable.
TEST(StandIn, IsInTheRegionWithTheFewestVoters) {
  for (const char* leaving : {"ledger-1", "ledger-2", "ledger-3", "ledger-4", "ledger-5"}) {
    EXPECT_EQ(stand_in({.voters = 5, .learners = 3}, leaving), "reader-3") << leaving;
  }
}

TEST(StandIn, IsNobodyWhereItWouldNotHelp) {
  EXPECT_EQ(stand_in({.voters = 3, .learners = 3}, "ledger-1"), "nobody");
  EXPECT_EQ(stand_in({.voters = 5, .learners = 2}, "ledger-1"), "nobody");
  EXPECT_EQ(stand_in({.regions = 1, .voters = 5, .learners = 3}, "ledger-1"), "nobody");
  EXPECT_EQ(stand_in({.voters = 5, .learners = 3}, "reader-3"), "nobody") << "it has no vote";
}

}  // namespace
}  // namespace lottery
