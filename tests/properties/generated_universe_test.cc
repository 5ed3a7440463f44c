// What the lottery promises, on 500 generated universes: whole deployments, in which buyers submit
// things twice while servers crash, the network splits and the bank misbehaves.
// properties/lottery/generators/generators.cc draws them; `tests/demo oversell` shows a test fail.
#include <cstdio>
#include <iterator>
#include <sstream>

#include "properties/lottery/oracle.h"
#include "tests/properties/exploration.h"
#include "tests/properties/searched.h"

namespace properties {
namespace {

// In fewer cases, chance alone may make a situation too rare.
constexpr int kCasesToJudgeCoverage = kGeneratedCases;

void must_hold(const std::string& id, const Outcome& outcome) {
  if (outcome.violations.contains(id)) {
    RC_FAIL(id + ": " + outcome.violations.at(id));
  }
}

void holds_in_any_universe(const std::string& id) {
  int judged = 0;
  const Searched searched = for_all_cases([&](const Case&, const Outcome& outcome) {
    must_hold(id, outcome);
    judged += outcome.judged.contains(id) ? 1 : 0;
  });
  EXPECT_TRUE(judged > 0 || searched.passed < kCasesToJudgeCoverage) << id << " checked nothing";
}

TEST(GeneratedUniverse, NeverOversells) { holds_in_any_universe("S1"); }
TEST(GeneratedUniverse, GivesATicketOneOwner) { holds_in_any_universe("S2"); }
TEST(GeneratedUniverse, NeverChargesAnIntentTwice) { holds_in_any_universe("S3"); }
TEST(GeneratedUniverse, ConfirmsExactlyWhatIsPaid) { holds_in_any_universe("S4"); }
TEST(GeneratedUniverse, KeepsItsBooksInBalance) { holds_in_any_universe("S5"); }
TEST(GeneratedUniverse, NeverOverdraws) { holds_in_any_universe("S6"); }
TEST(GeneratedUniverse, HasOneReplyPerKey) { holds_in_any_universe("S7"); }
TEST(GeneratedUniverse, ReadsAsFreshAsAsked) { holds_in_any_universe("S8"); }
TEST(GeneratedUniverse, KeepsWhatItAcknowledged) { holds_in_any_universe("S9"); }
TEST(GeneratedUniverse, HasReplicasThatAgree) { holds_in_any_universe("S10"); }
TEST(GeneratedUniverse, HasOneHolderPerLock) { holds_in_any_universe("S14"); }
TEST(GeneratedUniverse, ConfirmsFromLiveHoldsOnly) { holds_in_any_universe("S15"); }
TEST(GeneratedUniverse, KeepsRaftsPromises) { holds_in_any_universe("S20"); }
TEST(GeneratedUniverse, NeverLosesASession) { holds_in_any_universe("S26"); }
TEST(GeneratedUniverse, EndsEveryPurchase) { holds_in_any_universe("L1"); }
TEST(GeneratedUniverse, GetsItsStockBack) { holds_in_any_universe("L2"); }
TEST(GeneratedUniverse, HasReplicasThatConverge) { holds_in_any_universe("L3"); }

// Every property, those without a test above too. One case in sixteen runs a second time.
TEST(GeneratedUniverse, HoldsAltogetherAndIsTheSameAgain) {
  for_all_cases([](const Case& one, const Outcome& outcome) {
    for (const auto& [id, what] : outcome.violations) {
      must_hold(id, outcome);
    }
    if (one.seed % 16 == 0) {
      RC_ASSERT(run_apart(one).digest == outcome.digest);
    }
  });
}

// For a search after certain properties: DRAWPROOF_PROPERTIES="S3 S21". By default, that no process
// aborts.
TEST(GeneratedUniverse, HasTheChosenProperties) {
  const char* const chosen = std::getenv("DRAWPROOF_PROPERTIES");
  std::istringstream words(chosen == nullptr ? "abort" : chosen);
  const std::vector<std::string> ids{std::istream_iterator<std::string>(words), {}};
  const Oracle oracle;
  for (const std::string& id : ids) {
    ASSERT_TRUE(id == "abort" || std::ranges::count(oracle.properties(), id, &Property::id) == 1)
        << "DRAWPROOF_PROPERTIES: expected ids such as \"S3 S21\", got " << id;
  }
  for_all_cases([&](const Case&, const Outcome& outcome) {
    for (const std::string& id : ids) {
      must_hold(id, outcome);
    }
  });
}

// A property that holds says little if the cases avoid what could break it.
TEST(GeneratedUniverse, ReachesWhatCouldBreakThem) {
  Searched searched = for_all_cases([](const Case&, const Outcome&) {});
  std::printf("%d cases of RC_PARAMS=seed=%s reach\n", searched.passed,
              std::to_string(asked_seed()).c_str());
  for (const auto& [name, percent_min] : all_situations()) {
    const int percent = 100 * searched.classes[std::string(name)] / std::max(searched.passed, 1);
    std::printf("%4d %%  %-32s at least %d %%\n", percent, std::string(name).c_str(), percent_min);
    EXPECT_TRUE(percent >= percent_min || searched.passed < kCasesToJudgeCoverage)
        << "too rare: " << name;
  }
}

}  // namespace
}  // namespace properties
