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

const std::string kFirstPassword = "the first password";
const std::string kOwnersPassword = "that of the owner";
constexpr int kCallsOfAChange = 12;

bool signs_in(RegistryWorld& world, const std::string& password) {
  return world.ask("sign-in", "", {"ada", password, "", "", ""}).response.status == 200;
}

int recover_with(RegistryWorld& world, const std::string& code, const std::string& password) {
  return world.ask("recover", "", {"ada", "", password, code, ""}).response.status;
}

// The owner's request stops after `calls`, the thief makes codes, and the request makes `further`
// calls. Returns whether the thief has got codes and the password was replaced afterwards.
bool use_codes_during(const char* change, int calls, int further) {
  RegistryWorld world;
  const AccountWish first{"ada", kFirstPassword, "", "", ""};
  const std::string login = world.ask("sign-up", "", first).view().login;
  const std::string own_code = world.ask("codes", login, first).view().codes.at(0);
  const auto owner =
      world.begin(change, login, {"ada", kFirstPassword, kOwnersPassword, own_code, ""}, calls);
  const std::vector<std::string> stolen = world.ask("codes", login, first).view().codes;
  if (stolen.empty()) {
    return false;
  }
  // It has bound one of them to a password when it stops.
  world.begin("recover", "", {"ada", "", "that of the thief", stolen.at(0), ""}, 3);
  owner->calls_left = further;
  world.ask("who", login);  // time passes
  if (!signs_in(world, kOwnersPassword)) {
    return false;
  }
  EXPECT_EQ(recover_with(world, stolen.at(0), "that of the thief"), 400);
  EXPECT_EQ(recover_with(world, stolen.at(1), "that of the thief"), 400);
  EXPECT_TRUE(signs_in(world, kOwnersPassword));
  return true;
}

TEST(NewPassword, ItsOwnWriteVoidsTheCodesThatWereMadeWithTheOldOne) {
  for (const char* change : {"password", "recover"}) {
    int replaced = 0;
    for (int calls = 0; calls < kCallsOfAChange; ++calls) {
      for (int further = 1; further <= 3; ++further) {
        SCOPED_TRACE(testing::Message() << change << ", " << calls << " and " << further);
        replaced += use_codes_during(change, calls, further) ? 1 : 0;
      }
    }
    EXPECT_GT(replaced, 0) << change;
  }
}

TEST(NewPassword, AChangeThatStopsAnywhereEndsTheOldSignInsIfItHasReplacedThePassword) {
  int replaced = 0;
  for (int calls = 0; calls < kCallsOfAChange; ++calls) {
    SCOPED_TRACE(calls);
    RegistryWorld world;
    const AccountWish first{"ada", kFirstPassword, "", "", ""};
    const std::string login = world.ask("sign-up", "", first).view().login;
    const std::string of_thief = world.ask("sign-in", "", first).view().login;
    world.begin("password", login, {"ada", kFirstPassword, kOwnersPassword, "", ""}, calls);
    if (!signs_in(world, kFirstPassword)) {
      EXPECT_TRUE(signs_in(world, kOwnersPassword));
      EXPECT_EQ(world.ask("who", of_thief).response.status, 401);
      ++replaced;
    }
  }
  EXPECT_GT(replaced, 0);
}

// The lost phone is why the owner has used a recovery code.
TEST(NewPassword, ARecoveryThatStopsAnywhereReplacesThePasswordAndTheFactorOrNeither) {
  int replaced = 0;
  for (int calls = 0; calls < kCallsOfAChange; ++calls) {
    SCOPED_TRACE(calls);
    RegistryWorld world;
    const AccountWish first{"ada", kFirstPassword, "", "", ""};
    const std::string login = world.ask("sign-up", "", first).view().login;
    const AccountView offer = world.ask("guard", login).view();
    const auto with_code = [&](const std::string& password, int later) {
      const std::int64_t step = sim_env::kWallEpoch_s / 30 + later;
      return AccountWish{"ada", password, "", authenticator_code(offer.secret, step), offer.salt};
    };
    const std::string with_factor =
        world.ask("factor", login, with_code(kFirstPassword, -1)).view().login;
    const std::string code =
        world.ask("codes", with_factor, with_code(kFirstPassword, 0)).view().codes.at(0);
    world.begin("recover", "", {"ada", "", kOwnersPassword, code, ""}, calls);
    EXPECT_FALSE(signs_in(world, kFirstPassword));
    const bool is_replaced = signs_in(world, kOwnersPassword);
    EXPECT_NE(world.ask("sign-in", "", with_code(kFirstPassword, 1)).response.status == 200,
              is_replaced);
    replaced += is_replaced ? 1 : 0;
  }
  EXPECT_GT(replaced, 0);
}

TEST(NewPassword, ARecoveryThatStopsAnywhereCanBeRepeatedAndLeavesTheOtherCodes) {
  for (int calls = 0; calls < kCallsOfAChange; ++calls) {
    SCOPED_TRACE(calls);
    RegistryWorld world;
    const AccountWish first{"ada", kFirstPassword, "", "", ""};
    const std::string login = world.ask("sign-up", "", first).view().login;
    const std::vector<std::string> codes = world.ask("codes", login, first).view().codes;
    world.begin("recover", "", {"ada", "", kOwnersPassword, codes.at(0), ""}, calls);
    if (calls % 2 == 0) {
      recover_with(world, codes.at(0), kOwnersPassword);
      EXPECT_TRUE(signs_in(world, kOwnersPassword));
    }
    EXPECT_EQ(recover_with(world, codes.at(1), "a third password"), 200);
    EXPECT_EQ(recover_with(world, codes.at(2), "a fourth password"), 200);
  }
}

}  // namespace
}  // namespace lottery_test
