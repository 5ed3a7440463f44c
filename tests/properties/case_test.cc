// The generators themselves: what they draw is valid and varied, and shrinking leaves the parts
// that matter. No universe runs here.
#include <algorithm>
#include <set>

#include "properties/lottery/generators/generators.h"
#include "tests/properties/searched.h"

namespace properties {
namespace {

using faults::Kind;

// Reading back what is written checks every range and every host.
void expect_valid(const Case& one) {
  EXPECT_NO_THROW({
    const Scenario read = scenario_from_json(to_json(one.scenario), "s");
    EXPECT_EQ(to_json(read).dump(), to_json(one.scenario).dump());
    EXPECT_EQ(faults::plan_from_json(faults::to_json(one.plan), "p", read.plan_names()), one.plan);
    EXPECT_EQ(workload_from_json(to_json(one.workload), "w", read), one.workload);
  }) << rc::toString(one);
}

rc::Shrinkable<Case> drawn(std::uint64_t number) {
  return any_case()(rc::Random(number), rc::kNominalSize);
}

// The smallest case that shrinking finds for a property that fails when `fails`.
Case smallest_where(const std::function<bool(const Case&)>& fails, int shrinks_max = 400) {
  Case smallest;
  const Searched searched = check({"shrinking", 100, 7}, [&] {
    const Case one = *any_case(shrinks_max);
    if (fails(one)) {
      smallest = one;
      RC_FAIL("it fails");
    }
  });
  EXPECT_NE(searched.failure.find(rc::toString(smallest)), std::string::npos) << searched.failure;
  return smallest;
}

TEST(Case, WhatIsDrawnIsValidAndItsOwn) {
  std::set<std::string> different;
  std::set<Kind> kinds;
  std::size_t faults = 0;
  int with_provider = 0;
  for (std::uint64_t number = 0; number < 200; ++number) {
    const Case one = drawn(number).value();
    expect_valid(one);
    EXPECT_EQ(rc::toString(drawn(number).value()), rc::toString(one));
    different.insert(rc::toString(one));
    faults += one.plan.faults.size();
    for (const faults::Fault& fault : one.plan.faults) {
      kinds.insert(fault.kind);
    }
    with_provider += one.scenario.size.payments ? 1 : 0;
  }
  EXPECT_EQ(different.size(), 200U);
  EXPECT_GT(faults, 2000U);
  EXPECT_EQ(kinds.size(), faults::usual_kinds().size() - 4)
      << "all but those that need no surviving";
  EXPECT_NEAR(with_provider, 120, 25);  // a fifth of the cases, and half of the others
}

TEST(Case, WhatIsSimplerIsValidAndSmaller) {
  for (std::uint64_t number = 0; number < 3; ++number) {
    const Case one = drawn(number).value();
    int smaller = 0;
    rc::seq::forEach(drawn(number).shrinks(), [&](const rc::Shrinkable<Case>& shrink) {
      const Case next = shrink.value();
      expect_valid(next);
      EXPECT_EQ(next.seed, one.seed);
      EXPECT_LE(next.workload.intents(), one.workload.intents());
      smaller += rc::toString(next).size() < rc::toString(one).size() ? 1 : 0;
    });
    EXPECT_GT(smaller, 10);
  }
}

TEST(Case, TheWholePlanGoesFirstAndAllThatIsLeftIsNothing) {
  std::size_t faults_when_users_go = 0;
  std::optional<std::size_t> users;
  const Case one = smallest_where([&](const Case& tried) {
    users = users.value_or(tried.workload.users.size());
    faults_when_users_go += tried.workload.users.size() < *users ? tried.plan.faults.size() : 0;
    return true;
  });
  EXPECT_EQ(faults_when_users_go, 0U);
  EXPECT_EQ(size_of(one), "0 faults, 1 user, 1 intent");
  EXPECT_EQ(one.workload.users.front().intents.front().tries, std::vector<lottery::Try>(1));
  EXPECT_EQ(one.scenario.size.voters, 3);
  EXPECT_EQ(one.scenario.capacity, 1);
  EXPECT_FALSE(one.scenario.size.payments);
}

// As if a crash and a second press were all that a failure needs.
TEST(Case, ShrinkingLeavesTheFaultThatMatters) {
  const auto presses_twice = [](const User& user) {
    return std::ranges::any_of(user.intents, [](const lottery::Intent& intent) {
      return intent.press_again_ms.has_value();
    });
  };
  const Case one = smallest_where([&](const Case& tried) {
    return std::ranges::count(tried.plan.faults, Kind::crash, &faults::Fault::kind) > 0 &&
           std::ranges::any_of(tried.workload.users, presses_twice);
  });
  ASSERT_EQ(one.plan.faults.size(), 1U);
  EXPECT_EQ(one.plan.faults.front().kind, Kind::crash);
  EXPECT_EQ(size_of(one), "1 fault, 1 user, 1 intent");
}

TEST(Case, ShrinkingLeavesTheStateAndTheAimedFaultThatMatter) {
  const auto loses_a_charge = [](const faults::Fault& fault) {
    return fault.at_call && fault.at_call->operation == "POST /v1/charges";
  };
  const Case one = smallest_where([&](const Case& tried) {
    return tried.scenario.thresholds.contains("worker.jobs_per_round") &&
           std::ranges::any_of(tried.plan.faults, loses_a_charge);
  });
  EXPECT_EQ(std::ranges::count_if(one.plan.faults, [](const auto& it) { return !!it.at_call; }), 1);
  EXPECT_LE(one.plan.faults.size(), 3U) << "a backlog has two settings";
  EXPECT_EQ(one.workload.intents(), 1U);
}

TEST(Case, ShrinkingKeepsToItsBudgetAndTheSmallestSoFar) {
  std::set<std::string> attempts;  // RapidCheck may look at one twice
  const Case one = smallest_where(
      [&](const Case& tried) {
        const bool fails = tried.plan.faults.size() >= 2;
        if (fails || !attempts.empty()) {
          attempts.insert(rc::toString(tried));
        }
        return fails;
      },
      10);
  EXPECT_GE(one.plan.faults.size(), 2U);
  EXPECT_LE(attempts.size(), 1U + 10);
}

TEST(Case, SearchesAreInProportionAndRepeat) {
  std::vector<std::uint64_t> few;
  std::vector<std::uint64_t> more;
  EXPECT_EQ(check({"seeds", 100, 1}, [&] { few.push_back((*any_case()).seed); }).failure, "");
  EXPECT_EQ(check({"seeds", 200, 1}, [&] { more.push_back((*any_case()).seed); }).failure, "");
  ASSERT_EQ(more.size(), 2 * few.size());
  more.resize(few.size());
  EXPECT_EQ(few, more);
}

TEST(Case, ClassesAreCountedOneByOne) {
  int number = 0;
  Searched searched = check({"classes", 100, 1}, [&] {
    RC_CLASSIFY(true, "all");
    RC_CLASSIFY(++number % 2 == 0, "even");
  });
  EXPECT_EQ(searched.classes["all"], searched.passed);
  EXPECT_EQ(searched.classes["even"], searched.passed / 2);
}

}  // namespace
}  // namespace properties
