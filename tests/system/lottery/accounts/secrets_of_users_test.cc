#include <gtest/gtest.h>

#include "system/lottery/accounts/complaints.h"
#include "system/lottery/accounts/one_time_code.h"

namespace lottery {
namespace {

// The last six of the eight digits in RFC 6238, appendix B.
TEST(OneTimeCode, IsThatOfTheStandard) {
  for (const auto& [time_s, code] : {std::pair<std::int64_t, const char*>(59, "287082"),
                                     {1'111'111'109, "081804"},
                                     {20'000'000'000, "353130"}}) {
    EXPECT_EQ(one_time_code("12345678901234567890", time_s / kCodeStep_s), code);
  }
  EXPECT_EQ(base32_of("foobar"), "MZXW6YTBOI");  // RFC 4648, section 10
}

TEST(Complaints, CommonPasswordsAreRefusedAlsoWithAYear) {
  for (const char* password : {"password", "PASSWORD1", "Dragon2024!", "12345678", "87654321",
                               "asdfghjk", "abababab", "aaaaaaaaa", "annabelle7"}) {
    EXPECT_NE(complaint_about_password(password, "annabelle"), "") << password;
  }
  for (const char* password : {"correct horse", "dragon sunshine pie", "x8#kq2vz"}) {
    EXPECT_EQ(complaint_about_password(password, "annabelle"), "") << password;
  }
}

TEST(Complaints, PasswordsAreCountedInCharacters) {
  EXPECT_NE(complaint_about_password("пароль", "ann"), "");
  std::string longest = "ж";
  for (int i = 1; i < 200; ++i) {
    longest += "ü";
  }
  EXPECT_EQ(complaint_about_password(longest, "ann"), "");
  EXPECT_NE(complaint_about_password(longest + "a", "ann"), "");
}

}  // namespace
}  // namespace lottery
