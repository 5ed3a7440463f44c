#include "system/lottery/simulated/player/screen_reader.h"

#include <gtest/gtest.h>

namespace lottery_test {
namespace {

TEST(ScreenReader, SaysLabelsLinksAndAlertsAndLeavesOutWhatIsHidden) {
  const lottery::HeardPage page = lottery::read_aloud(
      R"(<head><title>Hidden</title></head><p role="alert">Tom &amp; &lt;Co&gt;</p>)"
      R"(<p role="status"></p><li>Bought <a href="/a?b&amp;c"><span aria-label="12">)"
      R"(<span>1</span><span>2</span></span></a><span aria-hidden="true">no</span><span>won</span>)"
      R"(</li><p role="status">Go<b>od</b></p>)");
  EXPECT_EQ(page.text, "Alert: Tom & <Co>\nBought [/a?b&c] 12 won\nStatus: Good\n");
}

TEST(ScreenReader, FindsWhatAFormWouldSend) {
  const lottery::HeardPage page = lottery::read_aloud(
      R"(<form action="/pay"><input type="hidden" name="key" value="a&quot;b"><input name="typed">)"
      R"(<input type="radio" name="card" value="bad"><input type="radio" name="card" value="good")"
      R"( checked></form><form action="/other"></form>)");
  ASSERT_EQ(page.forms.size(), 2U);
  EXPECT_EQ(page.forms[0].action, "/pay");
  EXPECT_EQ(page.forms[0].fields,
            (lottery::Fields{{"key", "a\"b"}, {"typed", ""}, {"card", "good"}}));
  EXPECT_TRUE(page.forms[1].fields.empty());
}

}  // namespace
}  // namespace lottery_test
