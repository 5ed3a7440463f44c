// Which names a new account may have, and which a stored one.
#include <gtest/gtest.h>

#include "tests/system/lottery/accounts/registry_world.h"

namespace lottery_test {
namespace {

TEST(AccountNames, ANewOneMixesLatinWithNoGreekOrCyrillicLetter) {
  RegistryWorld world;
  const auto sign_up = [&](const std::string& name) {
    return world.ask("sign-up", "", {name, "the first password", "", "", ""}).response;
  };
  for (const std::string letter : {"\u03b1", "\u1d2b", "\u1f00", "\u2de0", "\ua641", "\uab65"}) {
    EXPECT_NE(sign_up("abc" + letter).body.find("cannot mix"), std::string::npos) << letter;
    EXPECT_EQ(sign_up("\u03b2\u03b3" + letter).status, 200) << letter;
  }
}

TEST(AccountNames, AStoredOneThatMixesThemSignsIn) {
  RegistryWorld world;
  const AccountWish wish{"abc\u1f00", "the first password", "", "", ""};
  world.store_account(wish.name, wish.password);
  EXPECT_EQ(world.ask("sign-in", "", wish).response.status, 200);
}

}  // namespace
}  // namespace lottery_test
