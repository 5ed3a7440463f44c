#include "traces/fuzz/kinship.h"

#include <gtest/gtest.h>

#include "traces/fuzz/reports.h"

namespace fuzz_test {
namespace {

std::set<std::string> crash_of(const std::string& host) {
  faults::Plan plan;
  plan.faults.emplace_back().hosts = {host};
  return fuzz::kinds_and_roles(plan);
}

fuzz::Examined needing(const std::string& property, const std::string& shape,
                       std::optional<std::set<std::string>> faults) {
  fuzz::Examined examined;
  examined.finding.cause = {fuzz::Kind::safety_violated, property, "", shape};
  examined.finding.count = 2;
  examined.finding.first = {{"quick", 1}};
  examined.finding.scenarios = {"quick"};
  examined.finding.trace = shape + ".json";
  examined.finding.status = fuzz::Status::is_new;
  examined.needed = std::move(faults);
  return examined;
}

TEST(Kinship, TheSameFaultsAndACommonPropertyAreOneFindingThatHidesNothing) {
  fuzz::Examined other = needing("S1", "b", crash_of("ledger-2"));
  other.finding.scenarios = {"storm"};
  other.finding.violated = {{"storm", "S1"}, {"storm", "S3"}};
  other.finding.status = fuzz::Status::still_failing;
  const auto all = fuzz::merge_kin({needing("S3", "a", crash_of("ledger-1")), other});
  ASSERT_EQ(all.size(), 1U);
  EXPECT_EQ(all[0].count, 4U);
  EXPECT_EQ(all[0].first.size(), 2U);
  EXPECT_EQ(all[0].status, fuzz::Status::still_failing);
  EXPECT_EQ(properties_of(all[0]), (std::set<std::string>{"S1", "S3"}));
  EXPECT_TRUE(all[0].violated.contains({"quick", "S3"}));
  EXPECT_NE(merged_text(all[0]).find("b.json"), std::string::npos);
}

TEST(Kinship, OtherRolesOtherPropertiesAndUnknownFaultsStayApart) {
  const auto all = fuzz::merge_kin(
      {needing("S3", "a", crash_of("ledger-1")), needing("S3", "b", crash_of("bank")),
       needing("S1", "c", crash_of("ledger-1")), needing("S3", "d", std::nullopt),
       needing("S3", "e", std::nullopt)});
  EXPECT_EQ(all.size(), 5U);
}

TEST(Kinship, ASmallTraceLinksFindingsAlsoThroughAThirdOne) {
  const fuzz::Examined first = needing("S3", "a", std::nullopt);
  fuzz::Examined last = needing("S3", "c", std::set<std::string>());
  last.causes = {first.finding.cause};
  const auto all = fuzz::merge_kin({first, needing("S3", "b", std::set<std::string>()), last});
  ASSERT_EQ(all.size(), 1U);
  EXPECT_EQ(all[0].merged.size(), 2U);
}

TEST(Kinship, PropertiesThatAreSentencesStayWhole) {
  for (const std::vector<std::string>& violated :
       {std::vector<std::string>{"a row stays"}, {"a row stays", "a vote counts"}}) {
    fuzz::Ending ending;
    ending.result.emplace();
    ending.result->outcome = traces::Outcome::safety_violated;
    ending.result->property = violated.front();
    ending.result->violated = violated;
    const fuzz::Failure failure = failure_of(ending).value_or(fuzz::Failure());
    EXPECT_EQ(fuzz::violated_ids(failure.violated, violated.front()), violated);
  }
}

}  // namespace
}  // namespace fuzz_test
