#include "system/lottery/web/forms.h"

#include <gtest/gtest.h>

#include "system/lottery/accounts/complaints.h"

namespace lottery {
namespace {

TEST(Forms, AreDecoded) {
  const Fields fields = parse_form("name=ada&said=a+b%26c%3d%C3%A4&empty=&name=eve&broken&%zz=%4");
  EXPECT_EQ(field(fields, "name"), "ada");
  EXPECT_EQ(field(fields, "said"), "a b&c=\xC3\xA4");
  EXPECT_EQ(field(fields, "empty"), "");
  EXPECT_EQ(field(fields, "absent"), "");
  EXPECT_EQ(field(fields, "%zz"), "%4");
}

TEST(Forms, EncodeWhatTheyDecode) {
  std::string text;
  for (int byte = 1; byte < 256; ++byte) {
    text += static_cast<char>(byte);
  }
  EXPECT_EQ(field(parse_form("text=" + encoded(text)), "text"), text);
}

TEST(Forms, ReadCookies) {
  const Fields cookies = parse_cookies("session=ada.1.ff; visit=3.ab~~;x=y=z");
  EXPECT_EQ(field(cookies, "session"), "ada.1.ff");
  EXPECT_EQ(field(cookies, "visit"), "3.ab~~");
  EXPECT_EQ(field(cookies, "x"), "y=z");
}

TEST(Accounts, HaveNamesThatNoServiceHas) {
  EXPECT_EQ(complaint_about_name("ada-1815"), "");
  for (const char* name : {"", "ab", "@accounts", "Ada", "a b c", "a.b.c", "ada/../eve",
                           "a-name-of-more-than-24-letters"}) {
    EXPECT_NE(complaint_about_name(name), "") << name;
  }
  EXPECT_NE(complaint_about_password("short", "ada"), "");
  EXPECT_NE(complaint_about_password(std::string(200, 'x') + "y", "ada"), "");
}

}  // namespace
}  // namespace lottery
