// A thief who knows the password sends a request while the owner changes it. Each of the two is
// held up before its N-th call to the ledger, for every N. If the change is confirmed, the thief
// has nothing.
#include <gtest/gtest.h>

#include "system/lottery/simulated/player/authenticator.h"
#include "tests/system/lottery/accounts/registry_world.h"

namespace lottery_test {
namespace {

// Whether the owner's change was confirmed.
bool overlap_change_with(const char* change, const char* deed, int owner_calls, int thief_calls) {
  const std::string old = "the first password";
  RegistryWorld world;
  const std::string login = world.ask("sign-up", "", {"ada", old, "", "", ""}).view().login;
  const std::string own_code =
      world.ask("codes", login, {"ada", old, "", "", ""}).view().codes.at(0);
  const AccountView offer = world.ask("guard", login).view();
  const std::string app_code = authenticator_code(offer.secret, sim_env::kWallEpoch_s / 30);
  const auto owner =
      world.begin(change, login, {"ada", old, "that of the owner", own_code, ""}, owner_calls);
  const auto thief = world.begin(
      deed, login, {"ada", old, "that of the thief", app_code, offer.salt}, thief_calls);
  world.finish(*owner);
  world.finish(*thief);
  if (owner->response.status != 200) {
    return false;
  }
  EXPECT_EQ(world.ask("sign-in", "", {"ada", "that of the owner", "", "", ""}).response.status,
            200);
  EXPECT_EQ(world.ask("who", thief->view().login).response.status, 401);
  for (const std::string& code : thief->view().codes) {
    EXPECT_EQ(world.ask("recover", "", {"ada", "", "that of the thief", code, ""}).response.status,
              400);
  }
  return true;
}

void overlap_in_every_way(const char* change) {
  constexpr int kCallsMax = 12;
  for (const char* deed : {"password", "codes", "factor", "no-factor", "sign-in"}) {
    int confirmed = 0;
    for (int owner = 0; owner < kCallsMax; ++owner) {
      for (int thief = 0; thief < kCallsMax; ++thief) {
        SCOPED_TRACE(testing::Message()
                     << deed << ", held up after " << owner << " and " << thief << " calls");
        confirmed += overlap_change_with(change, deed, owner, thief) ? 1 : 0;
      }
    }
    EXPECT_GT(confirmed, kCallsMax * kCallsMax / 2) << deed;
  }
}

TEST(NewPassword, AChangeLeavesNothingToARequestWithTheOldOne) { overlap_in_every_way("password"); }

TEST(NewPassword, ARecoveryLeavesNothingToARequestWithTheOldOne) {
  overlap_in_every_way("recover");
}

}  // namespace
}  // namespace lottery_test
