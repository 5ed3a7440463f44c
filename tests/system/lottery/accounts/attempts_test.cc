#include "system/lottery/accounts/attempts.h"

#include <gtest/gtest.h>

namespace lottery {
namespace {

TEST(Attempts, OneNameHasToWaitAfterTenWrongPasswords) {
  Attempts attempts;
  const env::Instant now{std::chrono::hours(1)};
  for (int i = 0; i < Attempts::kWrong; ++i) {
    EXPECT_TRUE(attempts.may_try("ada", now)) << i;
    attempts.note("ada", false, now);
  }
  EXPECT_FALSE(attempts.may_try("ada", now));
  EXPECT_TRUE(attempts.may_try("eve", now));
  EXPECT_FALSE(attempts.may_try("ada", now + Attempts::kWait.get() - std::chrono::seconds(1)));
  EXPECT_TRUE(attempts.may_try("ada", now + Attempts::kWait.get()));
}

TEST(Attempts, TheRightPasswordEndsTheCount) {
  Attempts attempts;
  const env::Instant now{std::chrono::hours(1)};
  for (int i = 0; i < 3 * Attempts::kWrong; ++i) {
    attempts.note("ada", false, now);
    if (i % 5 == 0) {
      attempts.note("ada", true, now);
    }
    EXPECT_TRUE(attempts.may_try("ada", now)) << i;
  }
}

TEST(Attempts, WrongPasswordsCountHoweverManyNamesWereTried) {
  Attempts attempts;
  const env::Instant now{std::chrono::hours(1)};
  for (int i = 0; i < 100'000; ++i) {
    attempts.note("name-" + std::to_string(i), false, now);
  }
  for (int i = 0; i < Attempts::kWrong; ++i) {
    attempts.note("ada", false, now);
  }
  EXPECT_FALSE(attempts.may_try("ada", now));
}

}  // namespace
}  // namespace lottery
