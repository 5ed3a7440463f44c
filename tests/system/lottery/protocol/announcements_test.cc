#include "system/lottery/protocol/announcements.h"

#include <gtest/gtest.h>

#include "system/rpc/codec.h"

namespace lottery_test {
namespace {

using namespace lottery;

TEST(Announcements, OnlyTheKeyOpensWhatIsSealed) {
  const std::string key = result_key("d", "seed");
  const std::string sealed = seal("4711", key);
  EXPECT_EQ(unseal(sealed, key), "4711");
  EXPECT_EQ(unseal(sealed, result_key("e", "seed")), "");
  EXPECT_EQ(unseal(sealed, "no key"), "");
  EXPECT_EQ(unseal("", key), "");
  std::string changed = sealed;
  changed[0] = changed[0] == '0' ? '1' : '0';
  EXPECT_EQ(unseal(changed, key), "");
}

// AES-256-GCM of FIPS 197 and SP 800-38D, with the key 00..00, the nonce 00..00 and the text 00..00
// of 16 bytes: test case 14 of the specification by McGrew and Viega.
TEST(Announcements, SealsAsSpecified) {
  EXPECT_EQ(seal(std::string(16, '\0'), std::string(64, '0')),
            "cea7403d4d606b6e074ec5d3baf39d18d0d1c8a799996bf0265b98b5d48ab919");
}

TEST(Announcements, FoldIntoTheResult) {
  const std::string key = result_key("d", "s");
  AnnouncedResult result;
  const auto told = [&](const std::string& kind, const auto& payload) {
    follow(result, {0, "draw:d", kind, rpc::encode(payload), 0});
  };
  told("closed", DrawView{});
  told("drawn", SealedNumbers{"d", seal(rpc::encode(DrawnNumbers{"s", "b", {4, 7}}), key)});
  EXPECT_EQ(result.view.draw, "");
  DrawResultView published;
  published.draw = "d";
  published.state = "PUBLISHED";
  told("published", PublishedResult{key, published});
  EXPECT_EQ(result.view.numbers, (std::vector<std::int64_t>{4, 7}));
  EXPECT_EQ(result.view.seed, "s");
  told("counted", PrizesFixed{"d", "SETTLING", {{1, 500}}});
  told("corrected", NoticeChanged{"d", "until May"});
  EXPECT_EQ(result.view.state, "SETTLING");
  EXPECT_EQ(result.view.tiers.at(0).amount, 500);
  EXPECT_EQ(result.view.notice, "until May");
  EXPECT_THROW(told("guessed", DrawView{}), rpc::CodecError);
}

}  // namespace
}  // namespace lottery_test
