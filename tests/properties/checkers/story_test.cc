// No property is blind: each accepts every true story and notices its lie wherever it is told.
#include "tests/properties/checkers/story.h"

#include "tests/properties/searched.h"

namespace properties {
namespace {

constexpr int kStories = 15;

class EachProperty : public testing::TestWithParam<const char*> {};

TEST_P(EachProperty, NoticesItsLie) {
  expect_of_any(kStories, [] {
    Teller teller(*any_story(), GetParam());
    teller.tell();
    RC_ASSERT(teller.stage().violates(GetParam()));
  });
}

INSTANTIATE_TEST_SUITE_P(Story, EachProperty,
                         testing::Values("S1", "S3", "S4", "S5", "S6", "S7", "S8", "S9", "S10",
                                         "S14", "S15", "S20", "S26", "S29", "S30", "L1", "L2", "L3",
                                         "L10", "L11", "L12"),
                         [](const auto& info) { return std::string(info.param); });

TEST(Story, TheTruthHolds) {
  std::map<std::string, std::uint64_t> checks;
  // So many that the count of L10, which judges only charged purchases, passes with any seed.
  expect_of_any(8 * kStories, [&] {
    Teller teller(*any_story(), "");
    teller.tell();
    RC_ASSERT(teller.stage().failures() == "");
    for (const auto& property : teller.stage().oracle.properties()) {
      checks[std::string(property->id())] += property->checks();
    }
  });
  EXPECT_EQ(checks.size(), Oracle().properties().size());
  // Nothing is drawn in these stories, no worker calls the bank, and no edge an app server: see
  // draws_test.cc, one_at_a_time_test.cc, spreads_load_test.cc and duties/.
  const std::set<std::string> untold{
      "S12", "S13", "S16", "S17", "S33", "S21", "S22", "S23", "S24", "S25", "S27", "S28", "S31",
      "L4",  "L5",  "L6",  "L7",  "L8",  "L9",  "L13", "S35", "S36", "S37", "S38", "S39", "S40",
      "S41", "S42", "S43", "S44", "S45", "L14", "L15", "L16", "S46", "L17", "S47", "S48", "S49",
      "S50", "S51", "S52", "S53", "S54", "S55", "S56", "S57", "S58", "S59", "S60", "S61", "S62",
      "S63", "S64", "S65", "S66", "S67", "S68", "S69", "S70", "S71", "S72", "S73", "S74", "S75",
      "S76", "S77", "S78", "S79", "S80", "S81", "S82", "S83", "S84", "S85"};
  for (const auto& [id, count] : checks) {
    EXPECT_TRUE(count > 30u || untold.contains(id)) << id;
  }
}

}  // namespace
}  // namespace properties
